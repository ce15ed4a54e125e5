# Keeps the settings of the user's shell from changing the results of ./check. The locale and the
# time zone stay, because the tests must pass with any.

# Vitest keeps NODE_ENV=production, and the nodes of the tests would export their telemetry.
unset NODE_ENV "${!OTEL_@}"

# Scripts and tests read the output of dotnet.
export DOTNET_CLI_UI_LANGUAGE=en

# Downloads keep the proxy. Earlier releases and outside tools must reach loopback without it.
direct=${no_proxy:-${NO_PROXY-}}
[ "$direct" = '*' ] || direct="${direct:+$direct,}localhost,127.0.0.1,::1"
export no_proxy=$direct NO_PROXY=$direct
