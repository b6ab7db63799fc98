"""Stands in for the file chooser of the XDG desktop portal, on the test's own D-Bus. Needs the module jeepney.

    portal.py ADDRESS

Prints "ready", and then a line of JSON for each request. Answers it with the next line of its input: a JSON list of
paths, which is empty if the user cancels.

https://flatpak.github.io/xdg-desktop-portal/docs/doc-org.freedesktop.portal.FileChooser.html
"""

import json
import sys
from pathlib import Path

from jeepney import DBusAddress, HeaderFields, MessageType, new_method_return, new_signal
from jeepney.bus_messages import message_bus
from jeepney.io.blocking import open_dbus_connection

INTERFACES = '<node><interface name="org.freedesktop.portal.FileChooser"/></node>'


def choose(bus, call):
    fields = call.header.fields
    options = {name: value.rstrip(b"\0").decode() if isinstance(value, bytes) else value
               for name, (_, value) in call.body[2].items()}
    request = DBusAddress(f"/org/freedesktop/portal/desktop/request/test/r{call.header.serial}",
                          interface="org.freedesktop.portal.Request")
    bus.send(new_method_return(call, "o", (request.object_path,)))
    print(json.dumps({"method": fields[HeaderFields.member], **options}), flush=True)
    uris = [Path(path).as_uri() for path in json.loads(sys.stdin.readline())]
    response = new_signal(request, "Response", "ua{sv}", (0, {"uris": ("as", uris)}) if uris else (1, {}))
    response.header.fields[HeaderFields.destination] = fields[HeaderFields.sender]
    bus.send(response)


def main():
    bus = open_dbus_connection(sys.argv[1])
    bus.send_and_get_reply(message_bus.RequestName("org.freedesktop.portal.Desktop"))
    print("ready", flush=True)
    while True:
        call = bus.receive()
        if call.header.message_type != MessageType.method_call:
            continue
        if call.header.fields[HeaderFields.member] == "Introspect":
            bus.send(new_method_return(call, "s", (INTERFACES,)))
        else:
            choose(bus, call)


if __name__ == "__main__":
    main()
