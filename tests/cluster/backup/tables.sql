-- The tables of test_restore_tables.py.  Their owner shop runs this.
create function shop.one() returns int language plpgsql immutable as $$
begin
  if current_user <> 'shop' or session_user <> 'shop' then
    raise exception 'the function of shop ran as %', session_user;
  end if;
  return 1;
end $$;
create function shop.watch() returns trigger language plpgsql as $$
begin perform shop.one(); return new; end $$;
create type shop.mood as enum ('good', 'it''s bad');
create domain shop.positive as int check (value >= shop.one());
create type shop.pair as (a shop.positive, b int);
create sequence shop.tickets start 500;
create table shop.regions (id int primary key);
insert into shop.regions values (1);

create table shop.customers (
  id serial primary key,
  name varchar(40) not null unique,
  mood shop.mood default 'it''s bad',
  rank shop.positive,
  weight float8 default 1.5 check (weight > 0),
  since timestamptz default now(),
  ticket bigint default nextval('shop.tickets'),
  region int default shop.one() references shop.regions,
  notes text[],
  constraint sane check (id >= shop.one()),
  constraint indirect check (query_to_xml('select shop.one()', true, true, '') is not null));
create index customers_lower on shop.customers (lower(name) text_pattern_ops, since desc) where weight > 1;
create index customers_own on shop.customers ((id + shop.one()));
create index customers_odd on shop.customers ((id + pg_encoding_max_length(6)));
create trigger watch before insert on shop.customers for each row execute procedure shop.watch();
insert into shop.customers (name, rank, weight, notes)
  select E'客户\t\\.\n' || i, i, i / 7.0::float8, array['a"b', null] from generate_series(1, 1000) i;
grant select on shop.customers to public;
alter table shop.customers enable row level security;

create table shop."Odd ""Name"".'; \" ("A b" bigserial, "it's" text collate "C", unique ("it's"));
insert into shop."Odd ""Name"".'; \" ("it's") values ('x'), ('y');

create table shop.parts (i int primary key, t text) partition by range (i)
  (partition low values less than (10), partition high values less than (maxvalue));
create index parts_t on shop.parts (t) local;
insert into shop.parts select i, i from generate_series(1, 100) i;

create table shop.columns (i int, t text) with (orientation = column);
create index columns_i on shop.columns (i);
insert into shop.columns select i, i from generate_series(1, 100) i;

create table shop.pairs (p shop.pair);
