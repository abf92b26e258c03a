/* FORWARD cli/settings/command_settings.h */
