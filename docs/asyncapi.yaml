# Written by test/Tomada.Unit.Tests/DeviceApi from src/Core/DeviceApi/Contract.
asyncapi: "3.0.0"
info:
  title: "Tomada device interface"
  version: "1.1"
  description: "The messages that cars and charging stations exchange with their company's node over MQTT 5 or 3.1.1. A device publishes only under its own up/ and subscribes only under its own dn/. See docs/reference/mqtt-api.md."
  license:
    name: "MIT"
defaultContentType: "application/json"
channels:
  state:
    address: "tomada/1/{company}/{kind}/{id}/up/state"
    messages:
      state:
        "$ref": "#/components/messages/state"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  evse-state:
    address: "tomada/1/{company}/{kind}/{id}/up/evse/{uid}/state"
    messages:
      evse-state:
        "$ref": "#/components/messages/evse-state"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
      uid:
        description: "The EVSE id without the company."
  meter:
    address: "tomada/1/{company}/{kind}/{id}/up/meter/{uid}"
    messages:
      meter:
        "$ref": "#/components/messages/meter"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
      uid:
        description: "The EVSE id without the company."
  session:
    address: "tomada/1/{company}/{kind}/{id}/up/session/{session}"
    messages:
      session:
        "$ref": "#/components/messages/session"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
      session:
        description: "The session's id with '-' in place of '/'."
  heartbeat:
    address: "tomada/1/{company}/{kind}/{id}/up/heartbeat"
    messages:
      heartbeat:
        "$ref": "#/components/messages/heartbeat"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  position:
    address: "tomada/1/{company}/{kind}/{id}/up/position"
    messages:
      position:
        "$ref": "#/components/messages/position"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  ack-hold:
    address: "tomada/1/{company}/{kind}/{id}/up/ack/hold"
    messages:
      ack-hold:
        "$ref": "#/components/messages/ack-hold"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  ack-reserve:
    address: "tomada/1/{company}/{kind}/{id}/up/ack/reserve"
    messages:
      ack-reserve:
        "$ref": "#/components/messages/ack-reserve"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  ack-release:
    address: "tomada/1/{company}/{kind}/{id}/up/ack/release"
    messages:
      ack-release:
        "$ref": "#/components/messages/ack-release"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  ack-resend:
    address: "tomada/1/{company}/{kind}/{id}/up/ack/resend"
    messages:
      ack-resend:
        "$ref": "#/components/messages/ack-resend"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  ack-start:
    address: "tomada/1/{company}/{kind}/{id}/up/ack/start"
    messages:
      ack-start:
        "$ref": "#/components/messages/ack-start"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  ack-stop:
    address: "tomada/1/{company}/{kind}/{id}/up/ack/stop"
    messages:
      ack-stop:
        "$ref": "#/components/messages/ack-stop"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  ack-availability:
    address: "tomada/1/{company}/{kind}/{id}/up/ack/availability"
    messages:
      ack-availability:
        "$ref": "#/components/messages/ack-availability"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-boot:
    address: "tomada/1/{company}/{kind}/{id}/up/request/boot"
    messages:
      request-boot:
        "$ref": "#/components/messages/request-boot"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-boot:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/boot"
    messages:
      reply-boot:
        "$ref": "#/components/messages/reply-boot"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-enroll:
    address: "tomada/1/{company}/{kind}/{id}/up/request/enroll"
    messages:
      request-enroll:
        "$ref": "#/components/messages/request-enroll"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-enroll:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/enroll"
    messages:
      reply-enroll:
        "$ref": "#/components/messages/reply-enroll"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-plan:
    address: "tomada/1/{company}/{kind}/{id}/up/request/plan"
    messages:
      request-plan:
        "$ref": "#/components/messages/request-plan"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-plan:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/plan"
    messages:
      reply-plan:
        "$ref": "#/components/messages/reply-plan"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-reserve:
    address: "tomada/1/{company}/{kind}/{id}/up/request/reserve"
    messages:
      request-reserve:
        "$ref": "#/components/messages/request-reserve"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-reserve:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/reserve"
    messages:
      reply-reserve:
        "$ref": "#/components/messages/reply-reserve"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-cancel:
    address: "tomada/1/{company}/{kind}/{id}/up/request/cancel"
    messages:
      request-cancel:
        "$ref": "#/components/messages/request-cancel"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-cancel:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/cancel"
    messages:
      reply-cancel:
        "$ref": "#/components/messages/reply-cancel"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-replace:
    address: "tomada/1/{company}/{kind}/{id}/up/request/replace"
    messages:
      request-replace:
        "$ref": "#/components/messages/request-replace"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-replace:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/replace"
    messages:
      reply-replace:
        "$ref": "#/components/messages/reply-replace"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-snooze:
    address: "tomada/1/{company}/{kind}/{id}/up/request/snooze"
    messages:
      request-snooze:
        "$ref": "#/components/messages/request-snooze"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-snooze:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/snooze"
    messages:
      reply-snooze:
        "$ref": "#/components/messages/reply-snooze"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-extend:
    address: "tomada/1/{company}/{kind}/{id}/up/request/extend"
    messages:
      request-extend:
        "$ref": "#/components/messages/request-extend"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-extend:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/extend"
    messages:
      reply-extend:
        "$ref": "#/components/messages/reply-extend"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-costs:
    address: "tomada/1/{company}/{kind}/{id}/up/request/costs"
    messages:
      request-costs:
        "$ref": "#/components/messages/request-costs"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-costs:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/costs"
    messages:
      reply-costs:
        "$ref": "#/components/messages/reply-costs"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-preview:
    address: "tomada/1/{company}/{kind}/{id}/up/request/preview"
    messages:
      request-preview:
        "$ref": "#/components/messages/request-preview"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-preview:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/preview"
    messages:
      reply-preview:
        "$ref": "#/components/messages/reply-preview"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-check:
    address: "tomada/1/{company}/{kind}/{id}/up/request/check"
    messages:
      request-check:
        "$ref": "#/components/messages/request-check"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-check:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/check"
    messages:
      reply-check:
        "$ref": "#/components/messages/reply-check"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-late:
    address: "tomada/1/{company}/{kind}/{id}/up/request/late"
    messages:
      request-late:
        "$ref": "#/components/messages/request-late"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-late:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/late"
    messages:
      reply-late:
        "$ref": "#/components/messages/reply-late"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-trip:
    address: "tomada/1/{company}/{kind}/{id}/up/request/trip"
    messages:
      request-trip:
        "$ref": "#/components/messages/request-trip"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-trip:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/trip"
    messages:
      reply-trip:
        "$ref": "#/components/messages/reply-trip"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-history:
    address: "tomada/1/{company}/{kind}/{id}/up/request/history"
    messages:
      request-history:
        "$ref": "#/components/messages/request-history"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-history:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/history"
    messages:
      reply-history:
        "$ref": "#/components/messages/reply-history"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-receipt:
    address: "tomada/1/{company}/{kind}/{id}/up/request/receipt"
    messages:
      request-receipt:
        "$ref": "#/components/messages/request-receipt"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-receipt:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/receipt"
    messages:
      reply-receipt:
        "$ref": "#/components/messages/reply-receipt"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-charge:
    address: "tomada/1/{company}/{kind}/{id}/up/request/charge"
    messages:
      request-charge:
        "$ref": "#/components/messages/request-charge"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-charge:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/charge"
    messages:
      reply-charge:
        "$ref": "#/components/messages/reply-charge"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-quote:
    address: "tomada/1/{company}/{kind}/{id}/up/request/quote"
    messages:
      request-quote:
        "$ref": "#/components/messages/request-quote"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-quote:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/quote"
    messages:
      reply-quote:
        "$ref": "#/components/messages/reply-quote"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-start:
    address: "tomada/1/{company}/{kind}/{id}/up/request/start"
    messages:
      request-start:
        "$ref": "#/components/messages/request-start"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-start:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/start"
    messages:
      reply-start:
        "$ref": "#/components/messages/reply-start"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-stop:
    address: "tomada/1/{company}/{kind}/{id}/up/request/stop"
    messages:
      request-stop:
        "$ref": "#/components/messages/request-stop"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-stop:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/stop"
    messages:
      reply-stop:
        "$ref": "#/components/messages/reply-stop"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-sessions:
    address: "tomada/1/{company}/{kind}/{id}/up/request/sessions"
    messages:
      request-sessions:
        "$ref": "#/components/messages/request-sessions"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-sessions:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/sessions"
    messages:
      reply-sessions:
        "$ref": "#/components/messages/reply-sessions"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-authorize:
    address: "tomada/1/{company}/{kind}/{id}/up/request/authorize"
    messages:
      request-authorize:
        "$ref": "#/components/messages/request-authorize"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-authorize:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/authorize"
    messages:
      reply-authorize:
        "$ref": "#/components/messages/reply-authorize"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  request-report:
    address: "tomada/1/{company}/{kind}/{id}/up/request/report"
    messages:
      request-report:
        "$ref": "#/components/messages/request-report"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  reply-report:
    address: "tomada/1/{company}/{kind}/{id}/dn/reply/report"
    messages:
      reply-report:
        "$ref": "#/components/messages/reply-report"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  command-hold:
    address: "tomada/1/{company}/{kind}/{id}/dn/command/hold"
    messages:
      command-hold:
        "$ref": "#/components/messages/command-hold"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  command-reserve:
    address: "tomada/1/{company}/{kind}/{id}/dn/command/reserve"
    messages:
      command-reserve:
        "$ref": "#/components/messages/command-reserve"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  command-release:
    address: "tomada/1/{company}/{kind}/{id}/dn/command/release"
    messages:
      command-release:
        "$ref": "#/components/messages/command-release"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  command-resend:
    address: "tomada/1/{company}/{kind}/{id}/dn/command/resend"
    messages:
      command-resend:
        "$ref": "#/components/messages/command-resend"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  command-start:
    address: "tomada/1/{company}/{kind}/{id}/dn/command/start"
    messages:
      command-start:
        "$ref": "#/components/messages/command-start"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  command-stop:
    address: "tomada/1/{company}/{kind}/{id}/dn/command/stop"
    messages:
      command-stop:
        "$ref": "#/components/messages/command-stop"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  command-availability:
    address: "tomada/1/{company}/{kind}/{id}/dn/command/availability"
    messages:
      command-availability:
        "$ref": "#/components/messages/command-availability"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  event-reservation:
    address: "tomada/1/{company}/{kind}/{id}/dn/event/reservation"
    messages:
      event-reservation:
        "$ref": "#/components/messages/event-reservation"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  event-receipt:
    address: "tomada/1/{company}/{kind}/{id}/dn/event/receipt"
    messages:
      event-receipt:
        "$ref": "#/components/messages/event-receipt"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  event-leg-broken:
    address: "tomada/1/{company}/{kind}/{id}/dn/event/leg-broken"
    messages:
      event-leg-broken:
        "$ref": "#/components/messages/event-leg-broken"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  event-plan-advice:
    address: "tomada/1/{company}/{kind}/{id}/dn/event/plan-advice"
    messages:
      event-plan-advice:
        "$ref": "#/components/messages/event-plan-advice"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  event-price:
    address: "tomada/1/{company}/{kind}/{id}/dn/event/price"
    messages:
      event-price:
        "$ref": "#/components/messages/event-price"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  event-progress:
    address: "tomada/1/{company}/{kind}/{id}/dn/event/progress"
    messages:
      event-progress:
        "$ref": "#/components/messages/event-progress"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
  node:
    address: "tomada/1/{company}/{kind}/{id}/dn/node"
    messages:
      node:
        "$ref": "#/components/messages/node"
    parameters:
      company:
        description: "The id of the device's company, such as br-abc."
      kind:
        description: "The kind of device."
        enum: ["car","station"]
      id:
        description: "The device's id: 1 to 40 characters of a-z, 0-9 and '-'."
operations:
  state:
    action: "send"
    channel:
      "$ref": "#/channels/state"
    summary: "Birth message, goodbye and will. They share a topic so that they stay in order."
    bindings:
      mqtt:
        qos: 1
        retain: true
        bindingVersion: "0.2.0"
  evse-state:
    action: "send"
    channel:
      "$ref": "#/channels/evse-state"
    summary: "The status and charging phase of an EVSE. It becomes UNKNOWN after validUntil."
    bindings:
      mqtt:
        qos: 1
        retain: true
        bindingVersion: "0.2.0"
  meter:
    action: "send"
    channel:
      "$ref": "#/channels/meter"
    summary: "A periodic meter sample."
    bindings:
      mqtt:
        qos: 0
        retain: false
        bindingVersion: "0.2.0"
  session:
    action: "send"
    channel:
      "$ref": "#/channels/session"
    summary: "A signed start, reading or end of a session. Send each one, in the order of txSeq."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  heartbeat:
    action: "send"
    channel:
      "$ref": "#/channels/heartbeat"
    summary: "Sent when the device has sent nothing else for the heartbeat interval."
    bindings:
      mqtt:
        qos: 0
        retain: false
        bindingVersion: "0.2.0"
  position:
    action: "send"
    channel:
      "$ref": "#/channels/position"
    summary: "State of charge and range."
    bindings:
      mqtt:
        qos: 0
        retain: false
        bindingVersion: "0.2.0"
  ack-hold:
    action: "send"
    channel:
      "$ref": "#/channels/ack-hold"
    summary: "The acknowledgement of the hold command."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  ack-reserve:
    action: "send"
    channel:
      "$ref": "#/channels/ack-reserve"
    summary: "The acknowledgement of the reserve command."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  ack-release:
    action: "send"
    channel:
      "$ref": "#/channels/ack-release"
    summary: "The acknowledgement of the release command."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  ack-resend:
    action: "send"
    channel:
      "$ref": "#/channels/ack-resend"
    summary: "The acknowledgement of the resend command."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  ack-start:
    action: "send"
    channel:
      "$ref": "#/channels/ack-start"
    summary: "The acknowledgement of the start command."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  ack-stop:
    action: "send"
    channel:
      "$ref": "#/channels/ack-stop"
    summary: "The acknowledgement of the stop command."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  ack-availability:
    action: "send"
    channel:
      "$ref": "#/channels/ack-availability"
    summary: "The acknowledgement of the availability command."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-boot:
    action: "send"
    channel:
      "$ref": "#/channels/request-boot"
    summary: "Register after each connection."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-boot:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-boot"
    summary: "The reply to the boot request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-enroll:
    action: "send"
    channel:
      "$ref": "#/channels/request-enroll"
    summary: "Exchange a token for a credential."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-enroll:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-enroll"
    summary: "The reply to the enroll request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-plan:
    action: "send"
    channel:
      "$ref": "#/channels/request-plan"
    summary: "Plan a journey with charging stops."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-plan:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-plan"
    summary: "The reply to the plan request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-reserve:
    action: "send"
    channel:
      "$ref": "#/channels/request-reserve"
    summary: "Reserve all legs of a trip, or none."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-reserve:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-reserve"
    summary: "The reply to the reserve request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-cancel:
    action: "send"
    channel:
      "$ref": "#/channels/request-cancel"
    summary: "Cancel a trip or one of its legs."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-cancel:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-cancel"
    summary: "The reply to the cancel request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-replace:
    action: "send"
    channel:
      "$ref": "#/channels/request-replace"
    summary: "Replace a trip or a leg with a new trip."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-replace:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-replace"
    summary: "The reply to the replace request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-snooze:
    action: "send"
    channel:
      "$ref": "#/channels/request-snooze"
    summary: "Pause a waiting trip without losing its place."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-snooze:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-snooze"
    summary: "The reply to the snooze request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-extend:
    action: "send"
    channel:
      "$ref": "#/channels/request-extend"
    summary: "Add time or energy to a leg."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-extend:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-extend"
    summary: "The reply to the extend request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-costs:
    action: "send"
    channel:
      "$ref": "#/channels/request-costs"
    summary: "List the possible changes to a trip and their costs."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-costs:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-costs"
    summary: "The reply to the costs request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-preview:
    action: "send"
    channel:
      "$ref": "#/channels/request-preview"
    summary: "Get the terms of legs before reserving."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-preview:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-preview"
    summary: "The reply to the preview request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-check:
    action: "send"
    channel:
      "$ref": "#/channels/request-check"
    summary: "Check the rest of a trip after a change."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-check:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-check"
    summary: "The reply to the check request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-late:
    action: "send"
    channel:
      "$ref": "#/channels/request-late"
    summary: "Find later times for the remaining stops."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-late:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-late"
    summary: "The reply to the late request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-trip:
    action: "send"
    channel:
      "$ref": "#/channels/request-trip"
    summary: "Get a trip, or replace its itinerary."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-trip:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-trip"
    summary: "The reply to the trip request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-history:
    action: "send"
    channel:
      "$ref": "#/channels/request-history"
    summary: "List the car's latest trips."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-history:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-history"
    summary: "The reply to the history request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-receipt:
    action: "send"
    channel:
      "$ref": "#/channels/request-receipt"
    summary: "Get the receipt of a confirmed trip."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-receipt:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-receipt"
    summary: "The reply to the receipt request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-charge:
    action: "send"
    channel:
      "$ref": "#/channels/request-charge"
    summary: "Reserve an EVSE from now on, to charge at once."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-charge:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-charge"
    summary: "The reply to the charge request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-quote:
    action: "send"
    channel:
      "$ref": "#/channels/request-quote"
    summary: "Get the price of a session that starts now."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-quote:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-quote"
    summary: "The reply to the quote request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-start:
    action: "send"
    channel:
      "$ref": "#/channels/request-start"
    summary: "Start a session remotely. From a station: ask whether an EVSE is free."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-start:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-start"
    summary: "The reply to the start request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-stop:
    action: "send"
    channel:
      "$ref": "#/channels/request-stop"
    summary: "Stop a session remotely."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-stop:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-stop"
    summary: "The reply to the stop request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-sessions:
    action: "send"
    channel:
      "$ref": "#/channels/request-sessions"
    summary: "List the driver's running and latest sessions."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-sessions:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-sessions"
    summary: "The reply to the sessions request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-authorize:
    action: "send"
    channel:
      "$ref": "#/channels/request-authorize"
    summary: "Ask whether a card may charge."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-authorize:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-authorize"
    summary: "The reply to the authorize request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  request-report:
    action: "send"
    channel:
      "$ref": "#/channels/request-report"
    summary: "Report the state of an ad hoc session."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  reply-report:
    action: "receive"
    channel:
      "$ref": "#/channels/reply-report"
    summary: "The reply to the report request. One final reply follows PENDING."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  command-hold:
    action: "receive"
    channel:
      "$ref": "#/channels/command-hold"
    summary: "Acknowledge with OK if the window can be reserved."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  command-reserve:
    action: "receive"
    channel:
      "$ref": "#/channels/command-reserve"
    summary: "Store a confirmed reservation."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  command-release:
    action: "receive"
    channel:
      "$ref": "#/channels/command-release"
    summary: "Remove a reservation."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  command-resend:
    action: "receive"
    channel:
      "$ref": "#/channels/command-resend"
    summary: "Resend missing messages of a session or a boot."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  command-start:
    action: "receive"
    channel:
      "$ref": "#/channels/command-start"
    summary: "Authorize the next car that plugs in."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  command-stop:
    action: "receive"
    channel:
      "$ref": "#/channels/command-stop"
    summary: "Stop charging at an EVSE."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  command-availability:
    action: "receive"
    channel:
      "$ref": "#/channels/command-availability"
    summary: "Make an EVSE inoperative or operative."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  event-reservation:
    action: "receive"
    channel:
      "$ref": "#/channels/event-reservation"
    summary: "A reservation of this car changed."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  event-receipt:
    action: "receive"
    channel:
      "$ref": "#/channels/event-receipt"
    summary: "The receipt that proves that a trip of this car is confirmed."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  event-leg-broken:
    action: "receive"
    channel:
      "$ref": "#/channels/event-leg-broken"
    summary: "A CPO cannot honor a leg. Lists nearby alternatives for request/replace."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  event-plan-advice:
    action: "receive"
    channel:
      "$ref": "#/channels/event-plan-advice"
    summary: "A reserved EVSE is currently not working. Lists nearby alternatives."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  event-price:
    action: "receive"
    channel:
      "$ref": "#/channels/event-price"
    summary: "The price of a session of this car."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  event-progress:
    action: "receive"
    channel:
      "$ref": "#/channels/event-progress"
    summary: "The live energy, power and cost of a session of this driver."
    bindings:
      mqtt:
        qos: 1
        retain: false
        bindingVersion: "0.2.0"
  node:
    action: "receive"
    channel:
      "$ref": "#/channels/node"
    summary: "The node's presence and the ledger clock. Queue your messages while it is offline."
    bindings:
      mqtt:
        qos: 1
        retain: true
        bindingVersion: "0.2.0"
components:
  messages:
    state:
      name: "state"
      summary: "Birth message, goodbye and will. They share a topic so that they stay in order."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/state"
    evse-state:
      name: "evse-state"
      summary: "The status and charging phase of an EVSE. It becomes UNKNOWN after validUntil."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/evse-state"
    meter:
      name: "meter"
      summary: "A periodic meter sample."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/meter"
    session:
      name: "session"
      summary: "A signed start, reading or end of a session. Send each one, in the order of txSeq."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/session"
    heartbeat:
      name: "heartbeat"
      summary: "Sent when the device has sent nothing else for the heartbeat interval."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/heartbeat"
    position:
      name: "position"
      summary: "State of charge and range."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/position"
    ack-hold:
      name: "ack-hold"
      summary: "The acknowledgement of the hold command."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/ack-hold"
    ack-reserve:
      name: "ack-reserve"
      summary: "The acknowledgement of the reserve command."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/ack-reserve"
    ack-release:
      name: "ack-release"
      summary: "The acknowledgement of the release command."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/ack-release"
    ack-resend:
      name: "ack-resend"
      summary: "The acknowledgement of the resend command."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/ack-resend"
    ack-start:
      name: "ack-start"
      summary: "The acknowledgement of the start command."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/ack-start"
    ack-stop:
      name: "ack-stop"
      summary: "The acknowledgement of the stop command."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/ack-stop"
    ack-availability:
      name: "ack-availability"
      summary: "The acknowledgement of the availability command."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/ack-availability"
    request-boot:
      name: "request-boot"
      summary: "Register after each connection."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-boot"
    reply-boot:
      name: "reply-boot"
      summary: "The reply to the boot request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-boot"
    request-enroll:
      name: "request-enroll"
      summary: "Exchange a token for a credential."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-enroll"
    reply-enroll:
      name: "reply-enroll"
      summary: "The reply to the enroll request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-enroll"
    request-plan:
      name: "request-plan"
      summary: "Plan a journey with charging stops."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-plan"
    reply-plan:
      name: "reply-plan"
      summary: "The reply to the plan request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-plan"
    request-reserve:
      name: "request-reserve"
      summary: "Reserve all legs of a trip, or none."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-reserve"
    reply-reserve:
      name: "reply-reserve"
      summary: "The reply to the reserve request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-reserve"
    request-cancel:
      name: "request-cancel"
      summary: "Cancel a trip or one of its legs."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-cancel"
    reply-cancel:
      name: "reply-cancel"
      summary: "The reply to the cancel request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-cancel"
    request-replace:
      name: "request-replace"
      summary: "Replace a trip or a leg with a new trip."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-replace"
    reply-replace:
      name: "reply-replace"
      summary: "The reply to the replace request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-replace"
    request-snooze:
      name: "request-snooze"
      summary: "Pause a waiting trip without losing its place."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-snooze"
    reply-snooze:
      name: "reply-snooze"
      summary: "The reply to the snooze request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-snooze"
    request-extend:
      name: "request-extend"
      summary: "Add time or energy to a leg."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-extend"
    reply-extend:
      name: "reply-extend"
      summary: "The reply to the extend request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-extend"
    request-costs:
      name: "request-costs"
      summary: "List the possible changes to a trip and their costs."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-costs"
    reply-costs:
      name: "reply-costs"
      summary: "The reply to the costs request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-costs"
    request-preview:
      name: "request-preview"
      summary: "Get the terms of legs before reserving."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-preview"
    reply-preview:
      name: "reply-preview"
      summary: "The reply to the preview request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-preview"
    request-check:
      name: "request-check"
      summary: "Check the rest of a trip after a change."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-check"
    reply-check:
      name: "reply-check"
      summary: "The reply to the check request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-check"
    request-late:
      name: "request-late"
      summary: "Find later times for the remaining stops."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-late"
    reply-late:
      name: "reply-late"
      summary: "The reply to the late request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-late"
    request-trip:
      name: "request-trip"
      summary: "Get a trip, or replace its itinerary."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-trip"
    reply-trip:
      name: "reply-trip"
      summary: "The reply to the trip request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-trip"
    request-history:
      name: "request-history"
      summary: "List the car's latest trips."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-history"
    reply-history:
      name: "reply-history"
      summary: "The reply to the history request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-history"
    request-receipt:
      name: "request-receipt"
      summary: "Get the receipt of a confirmed trip."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-receipt"
    reply-receipt:
      name: "reply-receipt"
      summary: "The reply to the receipt request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-receipt"
    request-charge:
      name: "request-charge"
      summary: "Reserve an EVSE from now on, to charge at once."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-charge"
    reply-charge:
      name: "reply-charge"
      summary: "The reply to the charge request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-charge"
    request-quote:
      name: "request-quote"
      summary: "Get the price of a session that starts now."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-quote"
    reply-quote:
      name: "reply-quote"
      summary: "The reply to the quote request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-quote"
    request-start:
      name: "request-start"
      summary: "Start a session remotely. From a station: ask whether an EVSE is free."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-start"
    reply-start:
      name: "reply-start"
      summary: "The reply to the start request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-start"
    request-stop:
      name: "request-stop"
      summary: "Stop a session remotely."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-stop"
    reply-stop:
      name: "reply-stop"
      summary: "The reply to the stop request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-stop"
    request-sessions:
      name: "request-sessions"
      summary: "List the driver's running and latest sessions."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-sessions"
    reply-sessions:
      name: "reply-sessions"
      summary: "The reply to the sessions request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-sessions"
    request-authorize:
      name: "request-authorize"
      summary: "Ask whether a card may charge."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-authorize"
    reply-authorize:
      name: "reply-authorize"
      summary: "The reply to the authorize request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-authorize"
    request-report:
      name: "request-report"
      summary: "Report the state of an ad hoc session."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/request-report"
    reply-report:
      name: "reply-report"
      summary: "The reply to the report request. One final reply follows PENDING."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/reply-report"
    command-hold:
      name: "command-hold"
      summary: "Acknowledge with OK if the window can be reserved."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/command-hold"
    command-reserve:
      name: "command-reserve"
      summary: "Store a confirmed reservation."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/command-reserve"
    command-release:
      name: "command-release"
      summary: "Remove a reservation."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/command-release"
    command-resend:
      name: "command-resend"
      summary: "Resend missing messages of a session or a boot."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/command-resend"
    command-start:
      name: "command-start"
      summary: "Authorize the next car that plugs in."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/command-start"
    command-stop:
      name: "command-stop"
      summary: "Stop charging at an EVSE."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/command-stop"
    command-availability:
      name: "command-availability"
      summary: "Make an EVSE inoperative or operative."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/command-availability"
    event-reservation:
      name: "event-reservation"
      summary: "A reservation of this car changed."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/event-reservation"
    event-receipt:
      name: "event-receipt"
      summary: "The receipt that proves that a trip of this car is confirmed."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/event-receipt"
    event-leg-broken:
      name: "event-leg-broken"
      summary: "A CPO cannot honor a leg. Lists nearby alternatives for request/replace."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/event-leg-broken"
    event-plan-advice:
      name: "event-plan-advice"
      summary: "A reserved EVSE is currently not working. Lists nearby alternatives."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/event-plan-advice"
    event-price:
      name: "event-price"
      summary: "The price of a session of this car."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/event-price"
    event-progress:
      name: "event-progress"
      summary: "The live energy, power and cost of a session of this driver."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/event-progress"
    node:
      name: "node"
      summary: "The node's presence and the ledger clock. Queue your messages while it is offline."
      payload:
        allOf:
          -
            "$ref": "#/components/schemas/envelope"
          -
            properties:
              body:
                "$ref": "#/components/schemas/node"
  schemas:
    envelope:
      type: "object"
      properties:
        v:
          type: "integer"
          minimum: 1
          maximum: 2147483647
        id:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ts:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        bs:
          type: "integer"
          minimum: 0
          maximum: 4503599627370496
        seq:
          type: "integer"
          minimum: 0
          maximum: 4503599627370496
        body:
          type: "object"
        exp:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
      required: ["v","id","ts","bs","seq","body"]
    state:
      type: "object"
      properties:
        online:
          type: "boolean"
        firmware:
          type: "string"
          minLength: 1
          maxLength: 200
        why:
          type: ["string","null"]
          minLength: 1
          maxLength: 200
      required: ["online","firmware"]
    evse-state:
      type: "object"
      properties:
        status:
          type: "string"
          anyOf:
            -
              enum: ["AVAILABLE","RESERVED","CHARGING","BLOCKED","INOPERATIVE","OUTOFORDER"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        phase:
          type: "string"
          anyOf:
            -
              enum: ["IDLE","EV_CONNECTED","CHARGING","SUSPENDED_EV","SUSPENDED_EVSE","FINISHING"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        since:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        validUntil:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        reservation:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        error:
          type: ["string","null"]
          minLength: 1
          maxLength: 200
        signature:
          type: "string"
          pattern: "^[0-9a-f]{128}$"
          description: "64 bytes in lower-case hexadecimal"
        mayStart:
          type: ["boolean","null"]
      required: ["status","phase","since","validUntil"]
    meter:
      type: "object"
      properties:
        meterWh:
          type: "integer"
          minimum: 0
          maximum: 1125899906842624
        powerW:
          type: "integer"
          minimum: 0
          maximum: 10000000
        session:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])/[1-9]$"
          description: "trip/number/attempt"
        voltageMv:
          type: ["integer","null"]
          minimum: 0
          maximum: 2000000
        currentMa:
          type: ["integer","null"]
          minimum: 0
          maximum: 10000000
        socPermille:
          type: ["integer","null"]
          minimum: 0
          maximum: 1000
      required: ["meterWh","powerW"]
    session:
      type: "object"
      properties:
        event:
          type: "string"
          enum: ["STARTED","UPDATED","ENDED"]
        txSeq:
          type: "integer"
          minimum: 0
          maximum: 1000000
        session:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])/[1-9]$"
          description: "trip/number/attempt"
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        at:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        meterWh:
          type: "integer"
          minimum: 0
          maximum: 1125899906842624
        offline:
          type: "boolean"
        signature:
          type: "string"
          pattern: "^[0-9a-f]{128}$"
          description: "64 bytes in lower-case hexadecimal"
        secret:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        reason:
          type: "string"
          enum: ["DRIVER","COMPLETE","WINDOW_ENDED","FAULT"]
        doubt:
          type: ["object","null"]
          properties:
            why:
              type: "string"
              minLength: 1
              maxLength: 200
            claimedWh:
              type: ["integer","null"]
              minimum: 0
              maximum: 1125899906842624
          required: ["why"]
        signedValues:
          type: ["array","null"]
          items:
            type: "object"
            properties:
              format:
                type: "string"
                minLength: 1
                maxLength: 200
              data:
                type: "string"
                minLength: 1
                maxLength: 6000
              publicKey:
                type: ["string","null"]
                minLength: 1
                maxLength: 1000
            required: ["format","data"]
          minItems: 0
          maxItems: 4
        failedAttempt:
          type: ["boolean","null"]
        time:
          type: "string"
          enum: ["CHARGING","PARKING","UNBILLED"]
        mayHaveParked:
          type: ["boolean","null"]
      required: ["event","txSeq","session","evse","at","meterWh","offline","signature"]
    heartbeat:
      type: "object"
    position:
      type: "object"
      properties:
        socPermille:
          type: "integer"
          minimum: 0
          maximum: 1000
        rangeM:
          type: "integer"
          minimum: 0
          maximum: 10000000
        place:
          type: ["string","null"]
          minLength: 1
          maxLength: 200
      required: ["socPermille","rangeM"]
    ack-hold:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    ack-reserve:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    ack-release:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    ack-resend:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    ack-start:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    ack-stop:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    ack-availability:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-boot:
      type: "object"
      properties:
        model:
          type: "string"
          minLength: 1
          maxLength: 200
        firmware:
          type: "string"
          minLength: 1
          maxLength: 200
        evses:
          type: ["array","null"]
          minItems: 0
          maxItems: 64
        adHoc:
          type: ["boolean","null"]
        inPlaceOf:
          type: ["boolean","null"]
      required: ["model","firmware"]
    reply-boot:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            heartbeatMs:
              type: "integer"
              minimum: 1000
              maximum: 3600000
            node:
              type: "object"
              properties:
                online:
                  type: "boolean"
                epoch:
                  type: "integer"
                  minimum: 0
                  maximum: 4503599627370496
                now:
                  type: "string"
                  pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                  description: "a time such as 2026-11-23T14:00:00.000Z"
                factor:
                  type: "integer"
                  minimum: 1
                  maximum: 7200
                majors:
                  type: "array"
                  items:
                    type: "integer"
                  minItems: 1
                  maxItems: 16
                network:
                  type: "string"
                  pattern: "^[0-9a-f]{64}$"
                  description: "32 bytes in lower-case hexadecimal"
              required: ["online","epoch","now","factor","majors"]
            boot:
              type: ["integer","null"]
              minimum: 0
              maximum: 4503599627370496
          required: ["heartbeatMs","node"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-enroll:
      type: "object"
      properties:
        csr:
          type: ["string","null"]
          minLength: 1
          maxLength: 8000
    reply-enroll:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            secret:
              type: ["string","null"]
              minLength: 1
              maxLength: 200
            certificate:
              type: ["string","null"]
              minLength: 1
              maxLength: 8000
            authority:
              type: ["string","null"]
              minLength: 1
              maxLength: 8000
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-plan:
      type: "object"
      properties:
        from:
          type: "string"
          minLength: 1
          maxLength: 200
        to:
          type: "string"
          minLength: 1
          maxLength: 200
        startSocPermille:
          type: "integer"
          minimum: 0
          maximum: 1000
        vehicle:
          oneOf:
            -
              type: "string"
              description: "The ID of a built-in model: audi-q4-e-tron-45, bmw-i4-edrive40, bmw-ix1-edrive20, byd-dolphin, byd-dolphin-mini, byd-dolphin-plus, byd-seal, byd-yuan-plus, chevrolet-spark-euv, citroen-e-c3, fiat-500e-42, geely-ex2, gwm-ora-03, hyundai-ioniq-5-84, hyundai-kona-65, kia-ev3-81, kia-ev6-84, mg4-64, mini-cooper-se, peugeot-e-208-51, renault-5-52, renault-kwid-e-tech, skoda-elroq-85, skoda-enyaq-85, tesla-model-3-rwd, tesla-model-y-lr, volvo-ex30, vw-id3-pro, vw-id4-pro, vw-id7-pro"
            -
              type: "object"
              properties:
                id:
                  type: "string"
                  description: "text of 1 to 40 UTF-8 bytes without control characters"
                name:
                  type: "string"
                  description: "text of 1 to 80 UTF-8 bytes without control characters"
                batteryWh:
                  type: "integer"
                  minimum: 1000
                  maximum: 1000000
                consumption:
                  type: "object"
                  properties:
                    rollingWhPerKm:
                      type: "integer"
                      minimum: 10
                      maximum: 500
                    airWhPerKmAt100:
                      type: "integer"
                      minimum: 10
                      maximum: 1000
                    auxiliaryW:
                      type: "integer"
                      minimum: 0
                      maximum: 10000
                  required: ["rollingWhPerKm","airWhPerKmAt100","auxiliaryW"]
                dcCurve:
                  type: "array"
                  description: "points in ascending order of socPermille, from 0 to 1000"
                  items:
                    type: "object"
                    properties:
                      socPermille:
                        type: "integer"
                        minimum: 0
                        maximum: 1000
                      powerW:
                        type: "integer"
                        minimum: 1000
                        maximum: 1500000
                    required: ["socPermille","powerW"]
                acPowerMaxW:
                  type: "integer"
                  minimum: 1000
                  maximum: 50000
                connectors:
                  type: "array"
                  description: "a list of 1 to 8 items"
                  items:
                    type: "string"
                    description: "an OCPI ConnectorType"
                source:
                  type: "string"
                  description: "text of 1 to 300 UTF-8 bytes without control characters"
                acPhases:
                  type: "integer"
                  minimum: 1
                  maximum: 3
              required: ["id","name","batteryWh","consumption","dcCurve","acPowerMaxW","connectors"]
        departure:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        reserveSocPermille:
          type: ["integer","null"]
          minimum: 0
          maximum: 900
        chargeMaxPermille:
          type: ["integer","null"]
          minimum: 100
          maximum: 1000
        objective:
          type: "string"
          enum: ["FASTEST","CHEAPEST","FEWEST_STOPS","GREENEST"]
        avoidCompanies:
          type: ["array","null"]
          items:
            type: "string"
          minItems: 0
          maxItems: 100
        via:
          type: ["array","null"]
          items:
            type: "object"
            properties:
              place:
                type: "string"
                minLength: 1
                maxLength: 200
              stayMs:
                type: ["integer","null"]
                minimum: 0
                maximum: 172800000
            required: ["place"]
          minItems: 0
          maxItems: 8
        arrivalSocPermille:
          type: ["integer","null"]
          minimum: 0
          maximum: 1000
        connectors:
          type: ["array","null"]
          items:
            type: "string"
          minItems: 0
          maxItems: 20
        preferCompanies:
          type: ["array","null"]
          items:
            type: "string"
          minItems: 0
          maxItems: 100
        priceMax:
          type: "object"
          description: "minor units of the currency"
          properties:
            amount:
              type: "integer"
            currency:
              type: "string"
              pattern: "^[A-Z]{3}$"
              description: "ISO 4217"
          required: ["amount","currency"]
        pricePerKwhMax:
          type: "object"
          description: "minor units of the currency"
          properties:
            amount:
              type: "integer"
            currency:
              type: "string"
              pattern: "^[A-Z]{3}$"
              description: "ISO 4217"
          required: ["amount","currency"]
        payloadKg:
          type: ["integer","null"]
          minimum: 0
          maximum: 5000
        temperatureC:
          type: ["integer","null"]
          minimum: -40
          maximum: 55
        plansMax:
          type: ["integer","null"]
          minimum: 1
          maximum: 5
        waitMaxMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        speedMaxKmh:
          type: ["integer","null"]
          minimum: 20
          maximum: 150
        batteryWh:
          type: ["integer","null"]
          minimum: 1000
          maximum: 1000000
        allowUnreserved:
          type: ["boolean","null"]
        mixCurrencies:
          type: ["boolean","null"]
      required: ["from","to","startSocPermille","vehicle"]
    reply-plan:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            plans:
              type: "array"
              items:
                type: "object"
                properties:
                  departure:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  arrival:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  arrivalSocPermille:
                    type: "integer"
                  price:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  drives:
                    type: "array"
                    items:
                      type: "object"
                      properties:
                        from:
                          type: "string"
                        to:
                          type: "string"
                        edges:
                          type: "array"
                          items:
                            type: "object"
                            properties:
                              to:
                                type: "string"
                              highway:
                                type: "string"
                              lengthM:
                                type: "integer"
                              speedKmh:
                                type: "integer"
                              toll:
                                type: ["boolean","null"]
                              ferry:
                                type: ["boolean","null"]
                              riseM:
                                type: ["integer","null"]
                              fallM:
                                type: ["integer","null"]
                              estimated:
                                type: ["boolean","null"]
                            required: ["to","highway","lengthM","speedKmh"]
                        path:
                          type: ["string","null"]
                      required: ["from","to","edges"]
                  stops:
                    type: "array"
                    items:
                      type: "object"
                      properties:
                        evse:
                          type: "string"
                          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                        location:
                          type: "string"
                          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                        place:
                          type: "string"
                        standard:
                          type: "string"
                        powerType:
                          type: "string"
                        powerMaxW:
                          type: "integer"
                        window:
                          type: "object"
                          properties:
                            from:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                            until:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                          required: ["from","until"]
                        arrival:
                          type: "string"
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                          description: "a time such as 2026-11-23T14:00:00.000Z"
                        arrivalSocPermille:
                          type: "integer"
                        chargeUntil:
                          type: "string"
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                          description: "a time such as 2026-11-23T14:00:00.000Z"
                        departure:
                          type: "string"
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                          description: "a time such as 2026-11-23T14:00:00.000Z"
                        departureSocPermille:
                          type: "integer"
                        energyWh:
                          type: "integer"
                        price:
                          type: "object"
                          description: "minor units of the currency"
                          properties:
                            amount:
                              type: "integer"
                            currency:
                              type: "string"
                              pattern: "^[A-Z]{3}$"
                              description: "ISO 4217"
                          required: ["amount","currency"]
                        chargeFrom:
                          type: "string"
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                          description: "a time such as 2026-11-23T14:00:00.000Z"
                        waitMs:
                          type: ["integer","null"]
                        confidencePermille:
                          type: ["integer","null"]
                        others:
                          type: ["array","null"]
                          items:
                            type: "object"
                            properties:
                              evse:
                                type: "string"
                                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                              location:
                                type: "string"
                                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                              window:
                                type: "object"
                                properties:
                                  from:
                                    type: "string"
                                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                    description: "a time such as 2026-11-23T14:00:00.000Z"
                                  until:
                                    type: "string"
                                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                    description: "a time such as 2026-11-23T14:00:00.000Z"
                                required: ["from","until"]
                              energyWh:
                                type: "integer"
                              price:
                                type: "object"
                                description: "minor units of the currency"
                                properties:
                                  amount:
                                    type: "integer"
                                  currency:
                                    type: "string"
                                    pattern: "^[A-Z]{3}$"
                                    description: "ISO 4217"
                                required: ["amount","currency"]
                              laterMs:
                                type: "integer"
                              keeps:
                                type: ["string","null"]
                            required: ["evse","location","window","energyWh","price","laterMs"]
                        connector:
                          type: ["integer","null"]
                        keeps:
                          type: ["string","null"]
                        timeZone:
                          type: ["string","null"]
                      required: ["evse","location","place","standard","powerType","powerMaxW","window","arrival","arrivalSocPermille","chargeUntil","departure","departureSocPermille","energyWh","price"]
                  drivenWh:
                    type: ["integer","null"]
                  confidencePermille:
                    type: ["integer","null"]
                  vias:
                    type: ["array","null"]
                    items:
                      type: "object"
                      properties:
                        place:
                          type: "string"
                        arrival:
                          type: "string"
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                          description: "a time such as 2026-11-23T14:00:00.000Z"
                        departure:
                          type: "string"
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                          description: "a time such as 2026-11-23T14:00:00.000Z"
                        socPermille:
                          type: "integer"
                      required: ["place","arrival","departure","socPermille"]
                  prices:
                    type: ["array","null"]
                  temperatureC:
                    type: ["integer","null"]
                  payloadKg:
                    type: ["integer","null"]
                required: ["departure","arrival","arrivalSocPermille","price","drives","stops"]
              minItems: 1
              maxItems: 5
            snapped:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  field:
                    type: "string"
                  place:
                    type: "string"
                  name:
                    type: "string"
                  distanceM:
                    type: "integer"
                  index:
                    type: ["integer","null"]
                required: ["field","place","name","distanceM"]
          required: ["plans"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-reserve:
      type: "object"
      properties:
        legs:
          type: "array"
          items:
            type: "object"
            properties:
              evse:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              window:
                type: "object"
                properties:
                  from:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  until:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["from","until"]
              energyWh:
                type: "integer"
                minimum: 1
                maximum: 1000000
              connector:
                type: ["integer","null"]
                minimum: 1
                maximum: 8
              tariff:
                type: "string"
                pattern: "^[0-9a-f]{64}$"
                description: "32 bytes in lower-case hexadecimal"
              plan:
                type: "string"
                pattern: "^[0-9a-f]{64}$"
                description: "32 bytes in lower-case hexadecimal"
            required: ["evse","window","energyWh"]
          minItems: 1
          maxItems: 16
        decideWithinMs:
          type: ["integer","null"]
          minimum: 1000
          maximum: 3600000
        journey:
          type: ["object","null"]
          properties:
            plan:
              type: "object"
              properties:
                from:
                  type: "string"
                  minLength: 1
                  maxLength: 200
                to:
                  type: "string"
                  minLength: 1
                  maxLength: 200
                startSocPermille:
                  type: "integer"
                  minimum: 0
                  maximum: 1000
                vehicle:
                  oneOf:
                    -
                      type: "string"
                      description: "The ID of a built-in model: audi-q4-e-tron-45, bmw-i4-edrive40, bmw-ix1-edrive20, byd-dolphin, byd-dolphin-mini, byd-dolphin-plus, byd-seal, byd-yuan-plus, chevrolet-spark-euv, citroen-e-c3, fiat-500e-42, geely-ex2, gwm-ora-03, hyundai-ioniq-5-84, hyundai-kona-65, kia-ev3-81, kia-ev6-84, mg4-64, mini-cooper-se, peugeot-e-208-51, renault-5-52, renault-kwid-e-tech, skoda-elroq-85, skoda-enyaq-85, tesla-model-3-rwd, tesla-model-y-lr, volvo-ex30, vw-id3-pro, vw-id4-pro, vw-id7-pro"
                    -
                      type: "object"
                      properties:
                        id:
                          type: "string"
                          description: "text of 1 to 40 UTF-8 bytes without control characters"
                        name:
                          type: "string"
                          description: "text of 1 to 80 UTF-8 bytes without control characters"
                        batteryWh:
                          type: "integer"
                          minimum: 1000
                          maximum: 1000000
                        consumption:
                          type: "object"
                          properties:
                            rollingWhPerKm:
                              type: "integer"
                              minimum: 10
                              maximum: 500
                            airWhPerKmAt100:
                              type: "integer"
                              minimum: 10
                              maximum: 1000
                            auxiliaryW:
                              type: "integer"
                              minimum: 0
                              maximum: 10000
                          required: ["rollingWhPerKm","airWhPerKmAt100","auxiliaryW"]
                        dcCurve:
                          type: "array"
                          description: "points in ascending order of socPermille, from 0 to 1000"
                          items:
                            type: "object"
                            properties:
                              socPermille:
                                type: "integer"
                                minimum: 0
                                maximum: 1000
                              powerW:
                                type: "integer"
                                minimum: 1000
                                maximum: 1500000
                            required: ["socPermille","powerW"]
                        acPowerMaxW:
                          type: "integer"
                          minimum: 1000
                          maximum: 50000
                        connectors:
                          type: "array"
                          description: "a list of 1 to 8 items"
                          items:
                            type: "string"
                            description: "an OCPI ConnectorType"
                        source:
                          type: "string"
                          description: "text of 1 to 300 UTF-8 bytes without control characters"
                        acPhases:
                          type: "integer"
                          minimum: 1
                          maximum: 3
                      required: ["id","name","batteryWh","consumption","dcCurve","acPowerMaxW","connectors"]
                departure:
                  type: "string"
                  pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                  description: "a time such as 2026-11-23T14:00:00.000Z"
                reserveSocPermille:
                  type: ["integer","null"]
                  minimum: 0
                  maximum: 900
                chargeMaxPermille:
                  type: ["integer","null"]
                  minimum: 100
                  maximum: 1000
                objective:
                  type: "string"
                  enum: ["FASTEST","CHEAPEST","FEWEST_STOPS","GREENEST"]
                avoidCompanies:
                  type: ["array","null"]
                  items:
                    type: "string"
                  minItems: 0
                  maxItems: 100
                via:
                  type: ["array","null"]
                  items:
                    type: "object"
                    properties:
                      place:
                        type: "string"
                        minLength: 1
                        maxLength: 200
                      stayMs:
                        type: ["integer","null"]
                        minimum: 0
                        maximum: 172800000
                    required: ["place"]
                  minItems: 0
                  maxItems: 8
                arrivalSocPermille:
                  type: ["integer","null"]
                  minimum: 0
                  maximum: 1000
                connectors:
                  type: ["array","null"]
                  items:
                    type: "string"
                  minItems: 0
                  maxItems: 20
                preferCompanies:
                  type: ["array","null"]
                  items:
                    type: "string"
                  minItems: 0
                  maxItems: 100
                priceMax:
                  type: "object"
                  description: "minor units of the currency"
                  properties:
                    amount:
                      type: "integer"
                    currency:
                      type: "string"
                      pattern: "^[A-Z]{3}$"
                      description: "ISO 4217"
                  required: ["amount","currency"]
                pricePerKwhMax:
                  type: "object"
                  description: "minor units of the currency"
                  properties:
                    amount:
                      type: "integer"
                    currency:
                      type: "string"
                      pattern: "^[A-Z]{3}$"
                      description: "ISO 4217"
                  required: ["amount","currency"]
                payloadKg:
                  type: ["integer","null"]
                  minimum: 0
                  maximum: 5000
                temperatureC:
                  type: ["integer","null"]
                  minimum: -40
                  maximum: 55
                plansMax:
                  type: ["integer","null"]
                  minimum: 1
                  maximum: 5
                waitMaxMs:
                  type: ["integer","null"]
                  minimum: 0
                  maximum: 86400000
                speedMaxKmh:
                  type: ["integer","null"]
                  minimum: 20
                  maximum: 150
                batteryWh:
                  type: ["integer","null"]
                  minimum: 1000
                  maximum: 1000000
                allowUnreserved:
                  type: ["boolean","null"]
                mixCurrencies:
                  type: ["boolean","null"]
              required: ["from","to","startSocPermille","vehicle"]
            replans:
              type: ["integer","null"]
              minimum: 0
              maximum: 3
            missed:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  window:
                    type: "object"
                    properties:
                      from:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                      until:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                    required: ["from","until"]
                required: ["evse","window"]
              minItems: 0
              maxItems: 16
          required: ["plan"]
        wait:
          type: ["object","null"]
          properties:
            withinMs:
              type: ["integer","null"]
              minimum: 1000
              maximum: 2592000000
            laterMs:
              type: ["integer","null"]
              minimum: 1
              maximum: 2592000000
            others:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  legs:
                    type: "array"
                    items:
                      type: "object"
                      properties:
                        evse:
                          type: "string"
                          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                        window:
                          type: "object"
                          properties:
                            from:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                            until:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                          required: ["from","until"]
                        energyWh:
                          type: "integer"
                          minimum: 1
                          maximum: 1000000
                        connector:
                          type: ["integer","null"]
                          minimum: 1
                          maximum: 8
                        tariff:
                          type: "string"
                          pattern: "^[0-9a-f]{64}$"
                          description: "32 bytes in lower-case hexadecimal"
                        plan:
                          type: "string"
                          pattern: "^[0-9a-f]{64}$"
                          description: "32 bytes in lower-case hexadecimal"
                      required: ["evse","window","energyWh"]
                    minItems: 1
                    maxItems: 16
                required: ["legs"]
              minItems: 0
              maxItems: 12
        priority:
          type: "string"
          enum: ["EMERGENCY","NORMAL","FLEXIBLE"]
        untilFull:
          type: ["boolean","null"]
        itinerary:
          type: "object"
      required: ["legs"]
    reply-reserve:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            state:
              type: "string"
              anyOf:
                -
                  enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            legs:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  window:
                    type: "object"
                    properties:
                      from:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                      until:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                    required: ["from","until"]
                  energyWh:
                    type: "integer"
                  tariff:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  priceCap:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  secret:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  plugCode:
                    type: ["string","null"]
                  timeZone:
                    type: ["string","null"]
                required: ["leg","evse","window","energyWh","tariff","priceCap","secret"]
              minItems: 0
              maxItems: 16
            outcome:
              type: ["string","null"]
            refusedLeg:
              type: "string"
              pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
              description: "trip/number"
            reason:
              type: ["string","null"]
            replan:
              type: ["object","null"]
              properties:
                plan:
                  type: "object"
                  properties:
                    departure:
                      type: "string"
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                      description: "a time such as 2026-11-23T14:00:00.000Z"
                    arrival:
                      type: "string"
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                      description: "a time such as 2026-11-23T14:00:00.000Z"
                    arrivalSocPermille:
                      type: "integer"
                    price:
                      type: "object"
                      description: "minor units of the currency"
                      properties:
                        amount:
                          type: "integer"
                        currency:
                          type: "string"
                          pattern: "^[A-Z]{3}$"
                          description: "ISO 4217"
                      required: ["amount","currency"]
                    drives:
                      type: "array"
                      items:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                          to:
                            type: "string"
                          edges:
                            type: "array"
                            items:
                              type: "object"
                              properties:
                                to:
                                  type: "string"
                                highway:
                                  type: "string"
                                lengthM:
                                  type: "integer"
                                speedKmh:
                                  type: "integer"
                                toll:
                                  type: ["boolean","null"]
                                ferry:
                                  type: ["boolean","null"]
                                riseM:
                                  type: ["integer","null"]
                                fallM:
                                  type: ["integer","null"]
                                estimated:
                                  type: ["boolean","null"]
                              required: ["to","highway","lengthM","speedKmh"]
                          path:
                            type: ["string","null"]
                        required: ["from","to","edges"]
                    stops:
                      type: "array"
                      items:
                        type: "object"
                        properties:
                          evse:
                            type: "string"
                            pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                            description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                          location:
                            type: "string"
                            pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                            description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                          place:
                            type: "string"
                          standard:
                            type: "string"
                          powerType:
                            type: "string"
                          powerMaxW:
                            type: "integer"
                          window:
                            type: "object"
                            properties:
                              from:
                                type: "string"
                                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                description: "a time such as 2026-11-23T14:00:00.000Z"
                              until:
                                type: "string"
                                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                description: "a time such as 2026-11-23T14:00:00.000Z"
                            required: ["from","until"]
                          arrival:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          arrivalSocPermille:
                            type: "integer"
                          chargeUntil:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departure:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departureSocPermille:
                            type: "integer"
                          energyWh:
                            type: "integer"
                          price:
                            type: "object"
                            description: "minor units of the currency"
                            properties:
                              amount:
                                type: "integer"
                              currency:
                                type: "string"
                                pattern: "^[A-Z]{3}$"
                                description: "ISO 4217"
                            required: ["amount","currency"]
                          chargeFrom:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          waitMs:
                            type: ["integer","null"]
                          confidencePermille:
                            type: ["integer","null"]
                          others:
                            type: ["array","null"]
                            items:
                              type: "object"
                              properties:
                                evse:
                                  type: "string"
                                  pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                                  description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                                location:
                                  type: "string"
                                  pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                                  description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                                window:
                                  type: "object"
                                  properties:
                                    from:
                                      type: "string"
                                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                      description: "a time such as 2026-11-23T14:00:00.000Z"
                                    until:
                                      type: "string"
                                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                      description: "a time such as 2026-11-23T14:00:00.000Z"
                                  required: ["from","until"]
                                energyWh:
                                  type: "integer"
                                price:
                                  type: "object"
                                  description: "minor units of the currency"
                                  properties:
                                    amount:
                                      type: "integer"
                                    currency:
                                      type: "string"
                                      pattern: "^[A-Z]{3}$"
                                      description: "ISO 4217"
                                  required: ["amount","currency"]
                                laterMs:
                                  type: "integer"
                                keeps:
                                  type: ["string","null"]
                              required: ["evse","location","window","energyWh","price","laterMs"]
                          connector:
                            type: ["integer","null"]
                          keeps:
                            type: ["string","null"]
                          timeZone:
                            type: ["string","null"]
                        required: ["evse","location","place","standard","powerType","powerMaxW","window","arrival","arrivalSocPermille","chargeUntil","departure","departureSocPermille","energyWh","price"]
                    drivenWh:
                      type: ["integer","null"]
                    confidencePermille:
                      type: ["integer","null"]
                    vias:
                      type: ["array","null"]
                      items:
                        type: "object"
                        properties:
                          place:
                            type: "string"
                          arrival:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departure:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          socPermille:
                            type: "integer"
                        required: ["place","arrival","departure","socPermille"]
                    prices:
                      type: ["array","null"]
                    temperatureC:
                      type: ["integer","null"]
                    payloadKg:
                      type: ["integer","null"]
                  required: ["departure","arrival","arrivalSocPermille","price","drives","stops"]
                replans:
                  type: "integer"
                missed:
                  type: "array"
                  items:
                    type: "object"
                    properties:
                      evse:
                        type: "string"
                        pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                        description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                      window:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          until:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                        required: ["from","until"]
                    required: ["evse","window"]
              required: ["plan","replans","missed"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-cancel:
      type: "object"
      properties:
        trip:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        leg:
          type: ["integer","null"]
          minimum: 1
          maximum: 16
      required: ["trip"]
    reply-cancel:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            state:
              type: "string"
              anyOf:
                -
                  enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            legs:
              type: "array"
              items:
                type: "string"
              minItems: 1
              maxItems: 16
            moved:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  connector:
                    type: ["integer","null"]
                required: ["leg","evse"]
          required: ["trip","state","legs"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-replace:
      type: "object"
      properties:
        trip:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        legs:
          type: "array"
          items:
            type: "object"
            properties:
              evse:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              window:
                type: "object"
                properties:
                  from:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  until:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["from","until"]
              energyWh:
                type: "integer"
                minimum: 1
                maximum: 1000000
              connector:
                type: ["integer","null"]
                minimum: 1
                maximum: 8
              tariff:
                type: "string"
                pattern: "^[0-9a-f]{64}$"
                description: "32 bytes in lower-case hexadecimal"
              plan:
                type: "string"
                pattern: "^[0-9a-f]{64}$"
                description: "32 bytes in lower-case hexadecimal"
            required: ["evse","window","energyWh"]
          minItems: 1
          maxItems: 16
        decideWithinMs:
          type: ["integer","null"]
          minimum: 1000
          maximum: 3600000
        journey:
          type: ["object","null"]
          properties:
            plan:
              type: "object"
              properties:
                from:
                  type: "string"
                  minLength: 1
                  maxLength: 200
                to:
                  type: "string"
                  minLength: 1
                  maxLength: 200
                startSocPermille:
                  type: "integer"
                  minimum: 0
                  maximum: 1000
                vehicle:
                  oneOf:
                    -
                      type: "string"
                      description: "The ID of a built-in model: audi-q4-e-tron-45, bmw-i4-edrive40, bmw-ix1-edrive20, byd-dolphin, byd-dolphin-mini, byd-dolphin-plus, byd-seal, byd-yuan-plus, chevrolet-spark-euv, citroen-e-c3, fiat-500e-42, geely-ex2, gwm-ora-03, hyundai-ioniq-5-84, hyundai-kona-65, kia-ev3-81, kia-ev6-84, mg4-64, mini-cooper-se, peugeot-e-208-51, renault-5-52, renault-kwid-e-tech, skoda-elroq-85, skoda-enyaq-85, tesla-model-3-rwd, tesla-model-y-lr, volvo-ex30, vw-id3-pro, vw-id4-pro, vw-id7-pro"
                    -
                      type: "object"
                      properties:
                        id:
                          type: "string"
                          description: "text of 1 to 40 UTF-8 bytes without control characters"
                        name:
                          type: "string"
                          description: "text of 1 to 80 UTF-8 bytes without control characters"
                        batteryWh:
                          type: "integer"
                          minimum: 1000
                          maximum: 1000000
                        consumption:
                          type: "object"
                          properties:
                            rollingWhPerKm:
                              type: "integer"
                              minimum: 10
                              maximum: 500
                            airWhPerKmAt100:
                              type: "integer"
                              minimum: 10
                              maximum: 1000
                            auxiliaryW:
                              type: "integer"
                              minimum: 0
                              maximum: 10000
                          required: ["rollingWhPerKm","airWhPerKmAt100","auxiliaryW"]
                        dcCurve:
                          type: "array"
                          description: "points in ascending order of socPermille, from 0 to 1000"
                          items:
                            type: "object"
                            properties:
                              socPermille:
                                type: "integer"
                                minimum: 0
                                maximum: 1000
                              powerW:
                                type: "integer"
                                minimum: 1000
                                maximum: 1500000
                            required: ["socPermille","powerW"]
                        acPowerMaxW:
                          type: "integer"
                          minimum: 1000
                          maximum: 50000
                        connectors:
                          type: "array"
                          description: "a list of 1 to 8 items"
                          items:
                            type: "string"
                            description: "an OCPI ConnectorType"
                        source:
                          type: "string"
                          description: "text of 1 to 300 UTF-8 bytes without control characters"
                        acPhases:
                          type: "integer"
                          minimum: 1
                          maximum: 3
                      required: ["id","name","batteryWh","consumption","dcCurve","acPowerMaxW","connectors"]
                departure:
                  type: "string"
                  pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                  description: "a time such as 2026-11-23T14:00:00.000Z"
                reserveSocPermille:
                  type: ["integer","null"]
                  minimum: 0
                  maximum: 900
                chargeMaxPermille:
                  type: ["integer","null"]
                  minimum: 100
                  maximum: 1000
                objective:
                  type: "string"
                  enum: ["FASTEST","CHEAPEST","FEWEST_STOPS","GREENEST"]
                avoidCompanies:
                  type: ["array","null"]
                  items:
                    type: "string"
                  minItems: 0
                  maxItems: 100
                via:
                  type: ["array","null"]
                  items:
                    type: "object"
                    properties:
                      place:
                        type: "string"
                        minLength: 1
                        maxLength: 200
                      stayMs:
                        type: ["integer","null"]
                        minimum: 0
                        maximum: 172800000
                    required: ["place"]
                  minItems: 0
                  maxItems: 8
                arrivalSocPermille:
                  type: ["integer","null"]
                  minimum: 0
                  maximum: 1000
                connectors:
                  type: ["array","null"]
                  items:
                    type: "string"
                  minItems: 0
                  maxItems: 20
                preferCompanies:
                  type: ["array","null"]
                  items:
                    type: "string"
                  minItems: 0
                  maxItems: 100
                priceMax:
                  type: "object"
                  description: "minor units of the currency"
                  properties:
                    amount:
                      type: "integer"
                    currency:
                      type: "string"
                      pattern: "^[A-Z]{3}$"
                      description: "ISO 4217"
                  required: ["amount","currency"]
                pricePerKwhMax:
                  type: "object"
                  description: "minor units of the currency"
                  properties:
                    amount:
                      type: "integer"
                    currency:
                      type: "string"
                      pattern: "^[A-Z]{3}$"
                      description: "ISO 4217"
                  required: ["amount","currency"]
                payloadKg:
                  type: ["integer","null"]
                  minimum: 0
                  maximum: 5000
                temperatureC:
                  type: ["integer","null"]
                  minimum: -40
                  maximum: 55
                plansMax:
                  type: ["integer","null"]
                  minimum: 1
                  maximum: 5
                waitMaxMs:
                  type: ["integer","null"]
                  minimum: 0
                  maximum: 86400000
                speedMaxKmh:
                  type: ["integer","null"]
                  minimum: 20
                  maximum: 150
                batteryWh:
                  type: ["integer","null"]
                  minimum: 1000
                  maximum: 1000000
                allowUnreserved:
                  type: ["boolean","null"]
                mixCurrencies:
                  type: ["boolean","null"]
              required: ["from","to","startSocPermille","vehicle"]
            replans:
              type: ["integer","null"]
              minimum: 0
              maximum: 3
            missed:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  window:
                    type: "object"
                    properties:
                      from:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                      until:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                    required: ["from","until"]
                required: ["evse","window"]
              minItems: 0
              maxItems: 16
          required: ["plan"]
        wait:
          type: ["object","null"]
          properties:
            withinMs:
              type: ["integer","null"]
              minimum: 1000
              maximum: 2592000000
            laterMs:
              type: ["integer","null"]
              minimum: 1
              maximum: 2592000000
            others:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  legs:
                    type: "array"
                    items:
                      type: "object"
                      properties:
                        evse:
                          type: "string"
                          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                        window:
                          type: "object"
                          properties:
                            from:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                            until:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                          required: ["from","until"]
                        energyWh:
                          type: "integer"
                          minimum: 1
                          maximum: 1000000
                        connector:
                          type: ["integer","null"]
                          minimum: 1
                          maximum: 8
                        tariff:
                          type: "string"
                          pattern: "^[0-9a-f]{64}$"
                          description: "32 bytes in lower-case hexadecimal"
                        plan:
                          type: "string"
                          pattern: "^[0-9a-f]{64}$"
                          description: "32 bytes in lower-case hexadecimal"
                      required: ["evse","window","energyWh"]
                    minItems: 1
                    maxItems: 16
                required: ["legs"]
              minItems: 0
              maxItems: 12
        priority:
          type: "string"
          enum: ["EMERGENCY","NORMAL","FLEXIBLE"]
        leg:
          type: ["integer","null"]
          minimum: 1
          maximum: 16
        untilFull:
          type: ["boolean","null"]
        itinerary:
          type: "object"
      required: ["trip","legs"]
    reply-replace:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            state:
              type: "string"
              anyOf:
                -
                  enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            legs:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  window:
                    type: "object"
                    properties:
                      from:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                      until:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                    required: ["from","until"]
                  energyWh:
                    type: "integer"
                  tariff:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  priceCap:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  secret:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  plugCode:
                    type: ["string","null"]
                  timeZone:
                    type: ["string","null"]
                required: ["leg","evse","window","energyWh","tariff","priceCap","secret"]
              minItems: 0
              maxItems: 16
            outcome:
              type: ["string","null"]
            refusedLeg:
              type: "string"
              pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
              description: "trip/number"
            reason:
              type: ["string","null"]
            replan:
              type: ["object","null"]
              properties:
                plan:
                  type: "object"
                  properties:
                    departure:
                      type: "string"
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                      description: "a time such as 2026-11-23T14:00:00.000Z"
                    arrival:
                      type: "string"
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                      description: "a time such as 2026-11-23T14:00:00.000Z"
                    arrivalSocPermille:
                      type: "integer"
                    price:
                      type: "object"
                      description: "minor units of the currency"
                      properties:
                        amount:
                          type: "integer"
                        currency:
                          type: "string"
                          pattern: "^[A-Z]{3}$"
                          description: "ISO 4217"
                      required: ["amount","currency"]
                    drives:
                      type: "array"
                      items:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                          to:
                            type: "string"
                          edges:
                            type: "array"
                            items:
                              type: "object"
                              properties:
                                to:
                                  type: "string"
                                highway:
                                  type: "string"
                                lengthM:
                                  type: "integer"
                                speedKmh:
                                  type: "integer"
                                toll:
                                  type: ["boolean","null"]
                                ferry:
                                  type: ["boolean","null"]
                                riseM:
                                  type: ["integer","null"]
                                fallM:
                                  type: ["integer","null"]
                                estimated:
                                  type: ["boolean","null"]
                              required: ["to","highway","lengthM","speedKmh"]
                          path:
                            type: ["string","null"]
                        required: ["from","to","edges"]
                    stops:
                      type: "array"
                      items:
                        type: "object"
                        properties:
                          evse:
                            type: "string"
                            pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                            description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                          location:
                            type: "string"
                            pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                            description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                          place:
                            type: "string"
                          standard:
                            type: "string"
                          powerType:
                            type: "string"
                          powerMaxW:
                            type: "integer"
                          window:
                            type: "object"
                            properties:
                              from:
                                type: "string"
                                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                description: "a time such as 2026-11-23T14:00:00.000Z"
                              until:
                                type: "string"
                                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                description: "a time such as 2026-11-23T14:00:00.000Z"
                            required: ["from","until"]
                          arrival:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          arrivalSocPermille:
                            type: "integer"
                          chargeUntil:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departure:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departureSocPermille:
                            type: "integer"
                          energyWh:
                            type: "integer"
                          price:
                            type: "object"
                            description: "minor units of the currency"
                            properties:
                              amount:
                                type: "integer"
                              currency:
                                type: "string"
                                pattern: "^[A-Z]{3}$"
                                description: "ISO 4217"
                            required: ["amount","currency"]
                          chargeFrom:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          waitMs:
                            type: ["integer","null"]
                          confidencePermille:
                            type: ["integer","null"]
                          others:
                            type: ["array","null"]
                            items:
                              type: "object"
                              properties:
                                evse:
                                  type: "string"
                                  pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                                  description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                                location:
                                  type: "string"
                                  pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                                  description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                                window:
                                  type: "object"
                                  properties:
                                    from:
                                      type: "string"
                                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                      description: "a time such as 2026-11-23T14:00:00.000Z"
                                    until:
                                      type: "string"
                                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                      description: "a time such as 2026-11-23T14:00:00.000Z"
                                  required: ["from","until"]
                                energyWh:
                                  type: "integer"
                                price:
                                  type: "object"
                                  description: "minor units of the currency"
                                  properties:
                                    amount:
                                      type: "integer"
                                    currency:
                                      type: "string"
                                      pattern: "^[A-Z]{3}$"
                                      description: "ISO 4217"
                                  required: ["amount","currency"]
                                laterMs:
                                  type: "integer"
                                keeps:
                                  type: ["string","null"]
                              required: ["evse","location","window","energyWh","price","laterMs"]
                          connector:
                            type: ["integer","null"]
                          keeps:
                            type: ["string","null"]
                          timeZone:
                            type: ["string","null"]
                        required: ["evse","location","place","standard","powerType","powerMaxW","window","arrival","arrivalSocPermille","chargeUntil","departure","departureSocPermille","energyWh","price"]
                    drivenWh:
                      type: ["integer","null"]
                    confidencePermille:
                      type: ["integer","null"]
                    vias:
                      type: ["array","null"]
                      items:
                        type: "object"
                        properties:
                          place:
                            type: "string"
                          arrival:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departure:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          socPermille:
                            type: "integer"
                        required: ["place","arrival","departure","socPermille"]
                    prices:
                      type: ["array","null"]
                    temperatureC:
                      type: ["integer","null"]
                    payloadKg:
                      type: ["integer","null"]
                  required: ["departure","arrival","arrivalSocPermille","price","drives","stops"]
                replans:
                  type: "integer"
                missed:
                  type: "array"
                  items:
                    type: "object"
                    properties:
                      evse:
                        type: "string"
                        pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                        description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                      window:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          until:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                        required: ["from","until"]
                    required: ["evse","window"]
              required: ["plan","replans","missed"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-snooze:
      type: "object"
      properties:
        trip:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        forMs:
          type: "integer"
          minimum: 0
          maximum: 2592000000
      required: ["trip","forMs"]
    reply-snooze:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            state:
              type: "string"
              anyOf:
                -
                  enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            legs:
              type: "array"
              items:
                type: "string"
              minItems: 1
              maxItems: 16
            moved:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  connector:
                    type: ["integer","null"]
                required: ["leg","evse"]
          required: ["trip","state","legs"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-extend:
      type: "object"
      properties:
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        until:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        energyWh:
          type: ["integer","null"]
          minimum: 1
          maximum: 1000000
      required: ["leg","until"]
    reply-extend:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            leg:
              type: "string"
              pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
              description: "trip/number"
            window:
              type: "object"
              properties:
                from:
                  type: "string"
                  pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                  description: "a time such as 2026-11-23T14:00:00.000Z"
                until:
                  type: "string"
                  pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                  description: "a time such as 2026-11-23T14:00:00.000Z"
              required: ["from","until"]
            energyWh:
              type: "integer"
              minimum: 1
              maximum: 1000000
            priceCap:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
          required: ["leg","window","energyWh","priceCap"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-costs:
      type: "object"
      properties:
        trip:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
      required: ["trip"]
    reply-costs:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            legs:
              type: "array"
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  more:
                    type: "array"
                    items:
                      type: "object"
                      properties:
                        until:
                          type: "string"
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                          description: "a time such as 2026-11-23T14:00:00.000Z"
                        energyWh:
                          type: "integer"
                        atMost:
                          type: "object"
                          description: "minor units of the currency"
                          properties:
                            amount:
                              type: "integer"
                            currency:
                              type: "string"
                              pattern: "^[A-Z]{3}$"
                              description: "ISO 4217"
                          required: ["amount","currency"]
                      required: ["until","energyWh","atMost"]
                  freeUntil:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  cancelNow:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  notCome:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  moreEnergy:
                    type: ["array","null"]
                    items:
                      type: "object"
                      properties:
                        until:
                          type: "string"
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                          description: "a time such as 2026-11-23T14:00:00.000Z"
                        energyWh:
                          type: "integer"
                        atMost:
                          type: "object"
                          description: "minor units of the currency"
                          properties:
                            amount:
                              type: "integer"
                            currency:
                              type: "string"
                              pattern: "^[A-Z]{3}$"
                              description: "ISO 4217"
                          required: ["amount","currency"]
                      required: ["until","energyWh","atMost"]
                required: ["leg","more"]
              minItems: 0
              maxItems: 16
          required: ["trip","legs"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-preview:
      type: "object"
      properties:
        legs:
          type: "array"
          items:
            type: "object"
            properties:
              evse:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              window:
                type: "object"
                properties:
                  from:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  until:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["from","until"]
              energyWh:
                type: "integer"
                minimum: 1
                maximum: 1000000
              connector:
                type: ["integer","null"]
                minimum: 1
                maximum: 8
              tariff:
                type: "string"
                pattern: "^[0-9a-f]{64}$"
                description: "32 bytes in lower-case hexadecimal"
              plan:
                type: "string"
                pattern: "^[0-9a-f]{64}$"
                description: "32 bytes in lower-case hexadecimal"
            required: ["evse","window","energyWh"]
          minItems: 1
          maxItems: 16
      required: ["legs"]
    reply-preview:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            legs:
              type: "array"
              items:
                type: "object"
                properties:
                  tariff:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  priceCap:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  noShowFee:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  freeUntil:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  estimate:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  takenUntil:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  plan:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                required: ["tariff","priceCap","noShowFee","freeUntil"]
              minItems: 1
              maxItems: 16
          required: ["legs"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-check:
      type: "object"
      properties:
        plan:
          type: "object"
          properties:
            from:
              type: "string"
              minLength: 1
              maxLength: 200
            to:
              type: "string"
              minLength: 1
              maxLength: 200
            startSocPermille:
              type: "integer"
              minimum: 0
              maximum: 1000
            vehicle:
              oneOf:
                -
                  type: "string"
                  description: "The ID of a built-in model: audi-q4-e-tron-45, bmw-i4-edrive40, bmw-ix1-edrive20, byd-dolphin, byd-dolphin-mini, byd-dolphin-plus, byd-seal, byd-yuan-plus, chevrolet-spark-euv, citroen-e-c3, fiat-500e-42, geely-ex2, gwm-ora-03, hyundai-ioniq-5-84, hyundai-kona-65, kia-ev3-81, kia-ev6-84, mg4-64, mini-cooper-se, peugeot-e-208-51, renault-5-52, renault-kwid-e-tech, skoda-elroq-85, skoda-enyaq-85, tesla-model-3-rwd, tesla-model-y-lr, volvo-ex30, vw-id3-pro, vw-id4-pro, vw-id7-pro"
                -
                  type: "object"
                  properties:
                    id:
                      type: "string"
                      description: "text of 1 to 40 UTF-8 bytes without control characters"
                    name:
                      type: "string"
                      description: "text of 1 to 80 UTF-8 bytes without control characters"
                    batteryWh:
                      type: "integer"
                      minimum: 1000
                      maximum: 1000000
                    consumption:
                      type: "object"
                      properties:
                        rollingWhPerKm:
                          type: "integer"
                          minimum: 10
                          maximum: 500
                        airWhPerKmAt100:
                          type: "integer"
                          minimum: 10
                          maximum: 1000
                        auxiliaryW:
                          type: "integer"
                          minimum: 0
                          maximum: 10000
                      required: ["rollingWhPerKm","airWhPerKmAt100","auxiliaryW"]
                    dcCurve:
                      type: "array"
                      description: "points in ascending order of socPermille, from 0 to 1000"
                      items:
                        type: "object"
                        properties:
                          socPermille:
                            type: "integer"
                            minimum: 0
                            maximum: 1000
                          powerW:
                            type: "integer"
                            minimum: 1000
                            maximum: 1500000
                        required: ["socPermille","powerW"]
                    acPowerMaxW:
                      type: "integer"
                      minimum: 1000
                      maximum: 50000
                    connectors:
                      type: "array"
                      description: "a list of 1 to 8 items"
                      items:
                        type: "string"
                        description: "an OCPI ConnectorType"
                    source:
                      type: "string"
                      description: "text of 1 to 300 UTF-8 bytes without control characters"
                    acPhases:
                      type: "integer"
                      minimum: 1
                      maximum: 3
                  required: ["id","name","batteryWh","consumption","dcCurve","acPowerMaxW","connectors"]
            departure:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
            reserveSocPermille:
              type: ["integer","null"]
              minimum: 0
              maximum: 900
            chargeMaxPermille:
              type: ["integer","null"]
              minimum: 100
              maximum: 1000
            objective:
              type: "string"
              enum: ["FASTEST","CHEAPEST","FEWEST_STOPS","GREENEST"]
            avoidCompanies:
              type: ["array","null"]
              items:
                type: "string"
              minItems: 0
              maxItems: 100
            via:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  place:
                    type: "string"
                    minLength: 1
                    maxLength: 200
                  stayMs:
                    type: ["integer","null"]
                    minimum: 0
                    maximum: 172800000
                required: ["place"]
              minItems: 0
              maxItems: 8
            arrivalSocPermille:
              type: ["integer","null"]
              minimum: 0
              maximum: 1000
            connectors:
              type: ["array","null"]
              items:
                type: "string"
              minItems: 0
              maxItems: 20
            preferCompanies:
              type: ["array","null"]
              items:
                type: "string"
              minItems: 0
              maxItems: 100
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            payloadKg:
              type: ["integer","null"]
              minimum: 0
              maximum: 5000
            temperatureC:
              type: ["integer","null"]
              minimum: -40
              maximum: 55
            plansMax:
              type: ["integer","null"]
              minimum: 1
              maximum: 5
            waitMaxMs:
              type: ["integer","null"]
              minimum: 0
              maximum: 86400000
            speedMaxKmh:
              type: ["integer","null"]
              minimum: 20
              maximum: 150
            batteryWh:
              type: ["integer","null"]
              minimum: 1000
              maximum: 1000000
            allowUnreserved:
              type: ["boolean","null"]
            mixCurrencies:
              type: ["boolean","null"]
          required: ["from","to","startSocPermille","vehicle"]
        stops:
          type: "array"
          items:
            type: "object"
            properties:
              evse:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              window:
                type: "object"
                properties:
                  from:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  until:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["from","until"]
              energyWh:
                type: "integer"
                minimum: 0
                maximum: 1000000
              departureSocPermille:
                type: "integer"
                minimum: 0
                maximum: 1000
              viasBefore:
                type: ["integer","null"]
                minimum: 0
                maximum: 8
              extraWh:
                type: ["integer","null"]
                minimum: 0
                maximum: 1000000
              stayUntil:
                type: "string"
                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                description: "a time such as 2026-11-23T14:00:00.000Z"
              instead:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              leg:
                type: "string"
                pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                description: "trip/number"
              arrival:
                type: "string"
                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                description: "a time such as 2026-11-23T14:00:00.000Z"
              unreserved:
                type: ["boolean","null"]
            required: ["evse","window","energyWh","departureSocPermille"]
          minItems: 0
          maxItems: 16
        started:
          type: ["boolean","null"]
        move:
          type: ["boolean","null"]
        endedAt:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        preview:
          type: ["boolean","null"]
      required: ["plan","stops"]
    reply-check:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            stops:
              type: "array"
              items:
                type: "object"
                properties:
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  window:
                    type: "object"
                    properties:
                      from:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                      until:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                    required: ["from","until"]
                  arrivalSocPermille:
                    type: "integer"
                  departure:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  departureSocPermille:
                    type: "integer"
                  energyWh:
                    type: "integer"
                  price:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  connector:
                    type: ["integer","null"]
                  arrival:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["evse","window","arrivalSocPermille","departure","departureSocPermille","energyWh"]
              minItems: 0
              maxItems: 16
            arrival:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
            arrivalSocPermille:
              type: ["integer","null"]
            problem:
              type: ["object","null"]
              properties:
                reason:
                  type: "string"
                  anyOf:
                    -
                      enum: ["LOW_BATTERY","OUT_OF_RANGE","LATE","UNAVAILABLE"]
                    -
                      pattern: "^[A-Z][A-Z0-9_]{0,39}$"
                stop:
                  type: "integer"
                socPermille:
                  type: ["integer","null"]
              required: ["reason","stop"]
            changes:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  action:
                    type: "string"
                    anyOf:
                      -
                        enum: ["EXTEND","MOVE","CANCEL"]
                      -
                        pattern: "^[A-Z][A-Z0-9_]{0,39}$"
                  fee:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  to:
                    type: ["object","null"]
                    properties:
                      evse:
                        type: "string"
                        pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                        description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                      window:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          until:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                        required: ["from","until"]
                      energyWh:
                        type: "integer"
                      connector:
                        type: ["integer","null"]
                      tariff:
                        type: "string"
                        pattern: "^[0-9a-f]{64}$"
                        description: "32 bytes in lower-case hexadecimal"
                      plan:
                        type: "string"
                        pattern: "^[0-9a-f]{64}$"
                        description: "32 bytes in lower-case hexadecimal"
                    required: ["evse","window","energyWh"]
                  priceCap:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  noShowFee:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  used:
                    type: ["boolean","null"]
                  credited:
                    type: ["boolean","null"]
                required: ["leg","action","fee"]
          required: ["stops"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-late:
      type: "object"
      properties:
        legs:
          type: "array"
          minItems: 1
          maxItems: 16
        arrival:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        stayMs:
          type: ["integer","null"]
          minimum: 1
          maximum: 2147483647
        preview:
          type: ["boolean","null"]
      required: ["legs","arrival"]
    reply-late:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            moves:
              type: "array"
              items:
                type: "object"
                properties:
                  leg:
                    type: "object"
                    properties:
                      evse:
                        type: "string"
                        pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                        description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                      window:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          until:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                        required: ["from","until"]
                      energyWh:
                        type: "integer"
                      connector:
                        type: ["integer","null"]
                      tariff:
                        type: "string"
                        pattern: "^[0-9a-f]{64}$"
                        description: "32 bytes in lower-case hexadecimal"
                      plan:
                        type: "string"
                        pattern: "^[0-9a-f]{64}$"
                        description: "32 bytes in lower-case hexadecimal"
                    required: ["evse","window","energyWh"]
                  fee:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                required: ["leg","fee"]
              minItems: 0
              maxItems: 16
            extension:
              type: ["object","null"]
              properties:
                leg:
                  type: "string"
                  pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                  description: "trip/number"
                window:
                  type: "object"
                  properties:
                    from:
                      type: "string"
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                      description: "a time such as 2026-11-23T14:00:00.000Z"
                    until:
                      type: "string"
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                      description: "a time such as 2026-11-23T14:00:00.000Z"
                  required: ["from","until"]
                energyWh:
                  type: "integer"
                priceCap:
                  type: "object"
                  description: "minor units of the currency"
                  properties:
                    amount:
                      type: "integer"
                    currency:
                      type: "string"
                      pattern: "^[A-Z]{3}$"
                      description: "ISO 4217"
                  required: ["amount","currency"]
              required: ["leg","window","energyWh","priceCap"]
            noShowFee:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            changes:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  action:
                    type: "string"
                    anyOf:
                      -
                        enum: ["EXTEND","MOVE","CANCEL"]
                      -
                        pattern: "^[A-Z][A-Z0-9_]{0,39}$"
                  fee:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  to:
                    type: ["object","null"]
                    properties:
                      evse:
                        type: "string"
                        pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                        description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                      window:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          until:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                        required: ["from","until"]
                      energyWh:
                        type: "integer"
                      connector:
                        type: ["integer","null"]
                      tariff:
                        type: "string"
                        pattern: "^[0-9a-f]{64}$"
                        description: "32 bytes in lower-case hexadecimal"
                      plan:
                        type: "string"
                        pattern: "^[0-9a-f]{64}$"
                        description: "32 bytes in lower-case hexadecimal"
                    required: ["evse","window","energyWh"]
                  priceCap:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  noShowFee:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  used:
                    type: ["boolean","null"]
                  credited:
                    type: ["boolean","null"]
                required: ["leg","action","fee"]
            problem:
              type: ["object","null"]
              properties:
                reason:
                  type: "string"
                  anyOf:
                    -
                      enum: ["LOW_BATTERY","OUT_OF_RANGE","LATE","UNAVAILABLE"]
                    -
                      pattern: "^[A-Z][A-Z0-9_]{0,39}$"
                stop:
                  type: "integer"
                socPermille:
                  type: ["integer","null"]
              required: ["reason","stop"]
          required: ["moves"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-trip:
      type: "object"
      properties:
        trip:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        itinerary:
          type: "object"
      required: ["trip"]
    reply-trip:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            state:
              type: "string"
              anyOf:
                -
                  enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            request:
              type: "string"
              pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
              description: "a UUID of version 7 in lower case"
            legs:
              type: "array"
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  window:
                    type: "object"
                    properties:
                      from:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                      until:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                    required: ["from","until"]
                  energyWh:
                    type: "integer"
                  tariff:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  priceCap:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  state:
                    type: "string"
                  connector:
                    type: ["integer","null"]
                  plugCode:
                    type: ["string","null"]
                  canceledAt:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  costs:
                    type: ["object","null"]
                    properties:
                      leg:
                        type: "string"
                        pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                        description: "trip/number"
                      more:
                        type: "array"
                        items:
                          type: "object"
                          properties:
                            until:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                            energyWh:
                              type: "integer"
                            atMost:
                              type: "object"
                              description: "minor units of the currency"
                              properties:
                                amount:
                                  type: "integer"
                                currency:
                                  type: "string"
                                  pattern: "^[A-Z]{3}$"
                                  description: "ISO 4217"
                              required: ["amount","currency"]
                          required: ["until","energyWh","atMost"]
                      freeUntil:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                      cancelNow:
                        type: "object"
                        description: "minor units of the currency"
                        properties:
                          amount:
                            type: "integer"
                          currency:
                            type: "string"
                            pattern: "^[A-Z]{3}$"
                            description: "ISO 4217"
                        required: ["amount","currency"]
                      notCome:
                        type: "object"
                        description: "minor units of the currency"
                        properties:
                          amount:
                            type: "integer"
                          currency:
                            type: "string"
                            pattern: "^[A-Z]{3}$"
                            description: "ISO 4217"
                        required: ["amount","currency"]
                      moreEnergy:
                        type: ["array","null"]
                        items:
                          type: "object"
                          properties:
                            until:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                            energyWh:
                              type: "integer"
                            atMost:
                              type: "object"
                              description: "minor units of the currency"
                              properties:
                                amount:
                                  type: "integer"
                                currency:
                                  type: "string"
                                  pattern: "^[A-Z]{3}$"
                                  description: "ISO 4217"
                              required: ["amount","currency"]
                          required: ["until","energyWh","atMost"]
                    required: ["leg","more"]
                  alternatives:
                    type: ["array","null"]
                    items:
                      type: "object"
                      properties:
                        evse:
                          type: "string"
                          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                        location:
                          type: "string"
                          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                        distanceM:
                          type: "integer"
                        window:
                          type: "object"
                          properties:
                            from:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                            until:
                              type: "string"
                              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                              description: "a time such as 2026-11-23T14:00:00.000Z"
                          required: ["from","until"]
                        energyWh:
                          type: "integer"
                        price:
                          type: "object"
                          description: "minor units of the currency"
                          properties:
                            amount:
                              type: "integer"
                            currency:
                              type: "string"
                              pattern: "^[A-Z]{3}$"
                              description: "ISO 4217"
                          required: ["amount","currency"]
                      required: ["evse","location","distanceM","window","energyWh","price"]
                  fee:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  movedFrom:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  plan:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  arrival:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  reason:
                    type: ["string","null"]
                required: ["leg","evse","window","energyWh","tariff","priceCap","state"]
              minItems: 0
              maxItems: 16
            itinerary:
              type: "object"
            snoozedUntil:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
          required: ["trip","state","request","legs"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-history:
      type: "object"
      properties:
        limit:
          type: ["integer","null"]
          minimum: 1
          maximum: 100
    reply-history:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trips:
              type: "array"
              items:
                type: "object"
                properties:
                  trip:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  state:
                    type: "string"
                    anyOf:
                      -
                        enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
                      -
                        pattern: "^[A-Z][A-Z0-9_]{0,39}$"
                  legs:
                    type: "array"
                    items:
                      type: "string"
                  moved:
                    type: ["array","null"]
                    items:
                      type: "object"
                      properties:
                        leg:
                          type: "string"
                          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                          description: "trip/number"
                        evse:
                          type: "string"
                          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                        connector:
                          type: ["integer","null"]
                      required: ["leg","evse"]
                required: ["trip","state","legs"]
              minItems: 0
              maxItems: 100
          required: ["trips"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-receipt:
      type: "object"
      properties:
        trip:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
      required: ["trip"]
    reply-receipt:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            receipt:
              type: "string"
              minLength: 1
              maxLength: 49152
          required: ["trip","receipt"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-charge:
      type: "object"
      properties:
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        energyWh:
          type: "integer"
          minimum: 1
          maximum: 1000000
        connector:
          type: ["integer","null"]
          minimum: 1
          maximum: 8
        untilFull:
          type: ["boolean","null"]
        tariff:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        plan:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
      required: ["evse","energyWh"]
    reply-charge:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            state:
              type: "string"
              anyOf:
                -
                  enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            legs:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  window:
                    type: "object"
                    properties:
                      from:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                      until:
                        type: "string"
                        pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                        description: "a time such as 2026-11-23T14:00:00.000Z"
                    required: ["from","until"]
                  energyWh:
                    type: "integer"
                  tariff:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  priceCap:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  secret:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  plugCode:
                    type: ["string","null"]
                  timeZone:
                    type: ["string","null"]
                required: ["leg","evse","window","energyWh","tariff","priceCap","secret"]
              minItems: 0
              maxItems: 16
            outcome:
              type: ["string","null"]
            refusedLeg:
              type: "string"
              pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
              description: "trip/number"
            reason:
              type: ["string","null"]
            replan:
              type: ["object","null"]
              properties:
                plan:
                  type: "object"
                  properties:
                    departure:
                      type: "string"
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                      description: "a time such as 2026-11-23T14:00:00.000Z"
                    arrival:
                      type: "string"
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                      description: "a time such as 2026-11-23T14:00:00.000Z"
                    arrivalSocPermille:
                      type: "integer"
                    price:
                      type: "object"
                      description: "minor units of the currency"
                      properties:
                        amount:
                          type: "integer"
                        currency:
                          type: "string"
                          pattern: "^[A-Z]{3}$"
                          description: "ISO 4217"
                      required: ["amount","currency"]
                    drives:
                      type: "array"
                      items:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                          to:
                            type: "string"
                          edges:
                            type: "array"
                            items:
                              type: "object"
                              properties:
                                to:
                                  type: "string"
                                highway:
                                  type: "string"
                                lengthM:
                                  type: "integer"
                                speedKmh:
                                  type: "integer"
                                toll:
                                  type: ["boolean","null"]
                                ferry:
                                  type: ["boolean","null"]
                                riseM:
                                  type: ["integer","null"]
                                fallM:
                                  type: ["integer","null"]
                                estimated:
                                  type: ["boolean","null"]
                              required: ["to","highway","lengthM","speedKmh"]
                          path:
                            type: ["string","null"]
                        required: ["from","to","edges"]
                    stops:
                      type: "array"
                      items:
                        type: "object"
                        properties:
                          evse:
                            type: "string"
                            pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                            description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                          location:
                            type: "string"
                            pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                            description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                          place:
                            type: "string"
                          standard:
                            type: "string"
                          powerType:
                            type: "string"
                          powerMaxW:
                            type: "integer"
                          window:
                            type: "object"
                            properties:
                              from:
                                type: "string"
                                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                description: "a time such as 2026-11-23T14:00:00.000Z"
                              until:
                                type: "string"
                                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                description: "a time such as 2026-11-23T14:00:00.000Z"
                            required: ["from","until"]
                          arrival:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          arrivalSocPermille:
                            type: "integer"
                          chargeUntil:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departure:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departureSocPermille:
                            type: "integer"
                          energyWh:
                            type: "integer"
                          price:
                            type: "object"
                            description: "minor units of the currency"
                            properties:
                              amount:
                                type: "integer"
                              currency:
                                type: "string"
                                pattern: "^[A-Z]{3}$"
                                description: "ISO 4217"
                            required: ["amount","currency"]
                          chargeFrom:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          waitMs:
                            type: ["integer","null"]
                          confidencePermille:
                            type: ["integer","null"]
                          others:
                            type: ["array","null"]
                            items:
                              type: "object"
                              properties:
                                evse:
                                  type: "string"
                                  pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                                  description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                                location:
                                  type: "string"
                                  pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                                  description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                                window:
                                  type: "object"
                                  properties:
                                    from:
                                      type: "string"
                                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                      description: "a time such as 2026-11-23T14:00:00.000Z"
                                    until:
                                      type: "string"
                                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                                      description: "a time such as 2026-11-23T14:00:00.000Z"
                                  required: ["from","until"]
                                energyWh:
                                  type: "integer"
                                price:
                                  type: "object"
                                  description: "minor units of the currency"
                                  properties:
                                    amount:
                                      type: "integer"
                                    currency:
                                      type: "string"
                                      pattern: "^[A-Z]{3}$"
                                      description: "ISO 4217"
                                  required: ["amount","currency"]
                                laterMs:
                                  type: "integer"
                                keeps:
                                  type: ["string","null"]
                              required: ["evse","location","window","energyWh","price","laterMs"]
                          connector:
                            type: ["integer","null"]
                          keeps:
                            type: ["string","null"]
                          timeZone:
                            type: ["string","null"]
                        required: ["evse","location","place","standard","powerType","powerMaxW","window","arrival","arrivalSocPermille","chargeUntil","departure","departureSocPermille","energyWh","price"]
                    drivenWh:
                      type: ["integer","null"]
                    confidencePermille:
                      type: ["integer","null"]
                    vias:
                      type: ["array","null"]
                      items:
                        type: "object"
                        properties:
                          place:
                            type: "string"
                          arrival:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          departure:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          socPermille:
                            type: "integer"
                        required: ["place","arrival","departure","socPermille"]
                    prices:
                      type: ["array","null"]
                    temperatureC:
                      type: ["integer","null"]
                    payloadKg:
                      type: ["integer","null"]
                  required: ["departure","arrival","arrivalSocPermille","price","drives","stops"]
                replans:
                  type: "integer"
                missed:
                  type: "array"
                  items:
                    type: "object"
                    properties:
                      evse:
                        type: "string"
                        pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                        description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                      window:
                        type: "object"
                        properties:
                          from:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                          until:
                            type: "string"
                            pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                            description: "a time such as 2026-11-23T14:00:00.000Z"
                        required: ["from","until"]
                    required: ["evse","window"]
              required: ["plan","replans","missed"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-quote:
      type: "object"
      properties:
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        connector:
          type: "integer"
          minimum: 1
          maximum: 8
        energyWh:
          type: "integer"
          minimum: 1
          maximum: 1000000
      required: ["evse","connector","energyWh"]
    reply-quote:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            quote:
              type: "object"
              properties:
                tariff:
                  type: "string"
                  pattern: "^[0-9a-f]{64}$"
                  description: "32 bytes in lower-case hexadecimal"
                energyWh:
                  type: "integer"
                  minimum: 1
                  maximum: 1000000
                maximum:
                  type: "object"
                  description: "minor units of the currency"
                  properties:
                    amount:
                      type: "integer"
                    currency:
                      type: "string"
                      pattern: "^[A-Z]{3}$"
                      description: "ISO 4217"
                  required: ["amount","currency"]
                plan:
                  type: "string"
                  pattern: "^[0-9a-f]{64}$"
                  description: "32 bytes in lower-case hexadecimal"
              required: ["tariff","energyWh","maximum"]
            estimate:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            durationMs:
              type: "integer"
            canStart:
              type: "boolean"
            leaveBy:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
            leg:
              type: "string"
              pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
              description: "trip/number"
          required: ["quote","estimate","durationMs","canStart"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-start:
      type: "object"
      properties:
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        connector:
          type: ["integer","null"]
          minimum: 1
          maximum: 8
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        untilFull:
          type: ["boolean","null"]
        quote:
          type: ["object","null"]
          properties:
            tariff:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            energyWh:
              type: "integer"
              minimum: 1
              maximum: 1000000
            maximum:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            plan:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
          required: ["tariff","energyWh","maximum"]
      required: ["evse"]
    reply-start:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            leaveBy:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
            next:
              type: "string"
              pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
              description: "trip/number"
            authorization:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            leg:
              type: "string"
              pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
              description: "trip/number"
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-stop:
      type: "object"
      properties:
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        authorization:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
    reply-stop:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            trip:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            state:
              type: "string"
              anyOf:
                -
                  enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            legs:
              type: "array"
              items:
                type: "string"
              minItems: 1
              maxItems: 16
            moved:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  connector:
                    type: ["integer","null"]
                required: ["leg","evse"]
          required: ["trip","state","legs"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-sessions:
      type: "object"
      properties:
        limit:
          type: ["integer","null"]
          minimum: 1
          maximum: 100
    reply-sessions:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            sessions:
              type: "array"
              items:
                type: "object"
                properties:
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  startedAt:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  at:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  energyWh:
                    type: "integer"
                    minimum: 0
                    maximum: 1000000
                  cost:
                    type: "object"
                    description: "minor units of the currency"
                    properties:
                      amount:
                        type: "integer"
                      currency:
                        type: "string"
                        pattern: "^[A-Z]{3}$"
                        description: "ISO 4217"
                    required: ["amount","currency"]
                  ended:
                    type: "boolean"
                  authorization:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  leg:
                    type: "string"
                    pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                    description: "trip/number"
                  powerW:
                    type: ["integer","null"]
                    minimum: 0
                    maximum: 10000000
                  socPermille:
                    type: ["integer","null"]
                    minimum: 0
                    maximum: 1000
                  quote:
                    type: ["object","null"]
                    properties:
                      tariff:
                        type: "string"
                        pattern: "^[0-9a-f]{64}$"
                        description: "32 bytes in lower-case hexadecimal"
                      energyWh:
                        type: "integer"
                        minimum: 1
                        maximum: 1000000
                      maximum:
                        type: "object"
                        description: "minor units of the currency"
                        properties:
                          amount:
                            type: "integer"
                          currency:
                            type: "string"
                            pattern: "^[A-Z]{3}$"
                            description: "ISO 4217"
                        required: ["amount","currency"]
                      plan:
                        type: "string"
                        pattern: "^[0-9a-f]{64}$"
                        description: "32 bytes in lower-case hexadecimal"
                    required: ["tariff","energyWh","maximum"]
                  stopping:
                    type: ["boolean","null"]
                required: ["evse","startedAt","at","energyWh","cost","ended"]
              minItems: 0
              maxItems: 100
            waiting:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  authorization:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  requestedAt:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["evse","authorization","requestedAt"]
            unconfirmed:
              type: ["array","null"]
              items:
                type: "object"
                properties:
                  evse:
                    type: "string"
                    pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                    description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
                  authorization:
                    type: "string"
                    pattern: "^[0-9a-f]{64}$"
                    description: "32 bytes in lower-case hexadecimal"
                  requestedAt:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["evse","authorization","requestedAt"]
          required: ["sessions"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-authorize:
      type: "object"
      properties:
        card:
          type: "string"
          minLength: 1
          maxLength: 36
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        startedAt:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        reader:
          type: ["string","null"]
          minLength: 1
          maxLength: 200
        adHoc:
          type: ["boolean","null"]
      required: ["card"]
    reply-authorize:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            authorization:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            startBy:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
            evse:
              type: "string"
              pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
              description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
            secret:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            inPlaceOf:
              type: "string"
              pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
              description: "trip/number"
            onlineOnly:
              type: ["boolean","null"]
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    request-report:
      type: "object"
      properties:
        session:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        startedAt:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        readings:
          type: "array"
          items:
            type: "object"
            properties:
              at:
                type: "string"
                pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                description: "a time such as 2026-11-23T14:00:00.000Z"
              energyWh:
                type: "integer"
                minimum: 0
                maximum: 1000000
              time:
                type: "string"
                enum: ["CHARGING","PARKING","UNBILLED"]
            required: ["at","energyWh"]
          minItems: 0
          maxItems: 200
        authorization:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        free:
          type: ["boolean","null"]
        connector:
          type: ["integer","null"]
          minimum: 1
          maximum: 8
        powerW:
          type: ["integer","null"]
          minimum: 0
          maximum: 10000000
        socPermille:
          type: ["integer","null"]
          minimum: 0
          maximum: 1000
        reason:
          type: "string"
          enum: ["DRIVER","COMPLETE","WINDOW_ENDED","FAULT"]
        doubt:
          type: ["object","null"]
          properties:
            why:
              type: "string"
              minLength: 1
              maxLength: 200
            claimedWh:
              type: ["integer","null"]
              minimum: 0
              maximum: 1125899906842624
          required: ["why"]
        signedValues:
          type: ["array","null"]
          items:
            type: "object"
            properties:
              format:
                type: "string"
                minLength: 1
                maxLength: 200
              data:
                type: "string"
                minLength: 1
                maxLength: 6000
              publicKey:
                type: ["string","null"]
                minLength: 1
                maxLength: 1000
            required: ["format","data"]
          minItems: 0
          maxItems: 4
        gateway:
          type: ["boolean","null"]
        timeDoubt:
          type: ["string","null"]
          minLength: 1
          maxLength: 200
        willRepeat:
          type: ["boolean","null"]
        mayHaveParked:
          type: ["boolean","null"]
      required: ["session","evse","startedAt","readings"]
    reply-report:
      type: "object"
      properties:
        re:
          type: "string"
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "a UUID of version 7 in lower case"
        ok:
          type: "boolean"
        code:
          type: "string"
          anyOf:
            -
              enum: ["OK","PENDING","INVALID","UNAUTHORIZED","NOT_FOUND","CONFLICT","OCCUPIED","EXPIRED","BUSY","UNAVAILABLE","INTERNAL"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        retryAfterMs:
          type: ["integer","null"]
          minimum: 0
          maximum: 86400000
        why:
          type: ["string","null"]
        body:
          type: "object"
          properties:
            stop:
              type: ["string","null"]
              minLength: 1
              maxLength: 200
        reason:
          type: ["string","null"]
        noPlan:
          type: ["object","null"]
          properties:
            reason:
              type: "string"
              anyOf:
                -
                  enum: ["OFF_MAP","SAME_PLACE","NO_ROAD","OUT_OF_RANGE","TOO_COMPLEX"]
                -
                  pattern: "^[A-Z][A-Z0-9_]{0,39}$"
            field:
              type: ["string","null"]
            from:
              type: ["string","null"]
            to:
              type: ["string","null"]
            needWh:
              type: ["integer","null"]
            haveWh:
              type: ["integer","null"]
            startSocPermille:
              type: ["integer","null"]
            reserveSocPermille:
              type: ["integer","null"]
            arrivalSocPermille:
              type: ["integer","null"]
            waitMaxMs:
              type: ["integer","null"]
            priceMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            pricePerKwhMax:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            connectors:
              type: ["array","null"]
              items:
                type: "string"
            companies:
              type: ["array","null"]
              items:
                type: "string"
            speedMaxKmh:
              type: ["integer","null"]
          required: ["reason"]
      required: ["re","ok","code"]
    command-hold:
      type: "object"
      properties:
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        window:
          type: "object"
          properties:
            from:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
            until:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
          required: ["from","until"]
        energyWh:
          type: "integer"
          minimum: 1
          maximum: 1000000
      required: ["leg","evse","window","energyWh"]
    command-reserve:
      type: "object"
      properties:
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        window:
          type: "object"
          properties:
            from:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
            until:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
          required: ["from","until"]
        leadMs:
          type: "integer"
          minimum: 0
          maximum: 86400000
        secretHash:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        energyWh:
          type: "integer"
          minimum: 1
          maximum: 1000000
        retries:
          type: ["boolean","null"]
      required: ["leg","evse","window","leadMs","secretHash","energyWh"]
    command-release:
      type: "object"
      properties:
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        why:
          type: "string"
          minLength: 1
          maxLength: 200
      required: ["leg","evse","why"]
    command-resend:
      type: "object"
      properties:
        session:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])/[1-9]$"
          description: "trip/number/attempt"
        fromTxSeq:
          type: ["integer","null"]
          minimum: 0
          maximum: 1000000
        bs:
          type: ["integer","null"]
          minimum: 0
          maximum: 4503599627370496
        fromSeq:
          type: ["integer","null"]
          minimum: 0
          maximum: 4503599627370496
        untilSeq:
          type: ["integer","null"]
          minimum: 1
          maximum: 4503599627370496
    command-start:
      type: "object"
      properties:
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        leaveBy:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        authorization:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        secret:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        connector:
          type: ["integer","null"]
          minimum: 1
          maximum: 8
        inPlaceOf:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
      required: ["evse"]
    command-stop:
      type: "object"
      properties:
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        why:
          type: "string"
          minLength: 1
          maxLength: 200
        authorization:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        endsParking:
          type: ["boolean","null"]
      required: ["evse","why"]
    command-availability:
      type: "object"
      properties:
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        operative:
          type: "boolean"
      required: ["evse","operative"]
    event-reservation:
      type: "object"
      properties:
        trip:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        state:
          type: "string"
          anyOf:
            -
              enum: ["HELD","CONFIRMED","REFUSED","EXPIRED","COMPLETED","PARTIAL","CANCELED","WAITING"]
            -
              pattern: "^[A-Z][A-Z0-9_]{0,39}$"
        legs:
          type: "array"
          items:
            type: "string"
          minItems: 1
          maxItems: 16
        moved:
          type: ["array","null"]
          items:
            type: "object"
            properties:
              leg:
                type: "string"
                pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
                description: "trip/number"
              evse:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              connector:
                type: ["integer","null"]
            required: ["leg","evse"]
      required: ["trip","state","legs"]
    event-receipt:
      type: "object"
      properties:
        trip:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        receipt:
          type: "string"
          minLength: 1
          maxLength: 49152
      required: ["trip","receipt"]
    event-leg-broken:
      type: "object"
      properties:
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        reason:
          type: "string"
          minLength: 1
          maxLength: 200
        penalty:
          type: "object"
          description: "minor units of the currency"
          properties:
            amount:
              type: "integer"
            currency:
              type: "string"
              pattern: "^[A-Z]{3}$"
              description: "ISO 4217"
          required: ["amount","currency"]
        alternatives:
          type: "array"
          items:
            type: "object"
            properties:
              evse:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              location:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              distanceM:
                type: "integer"
              window:
                type: "object"
                properties:
                  from:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  until:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["from","until"]
              energyWh:
                type: "integer"
              price:
                type: "object"
                description: "minor units of the currency"
                properties:
                  amount:
                    type: "integer"
                  currency:
                    type: "string"
                    pattern: "^[A-Z]{3}$"
                    description: "ISO 4217"
                required: ["amount","currency"]
            required: ["evse","location","distanceM","window","energyWh","price"]
          minItems: 0
          maxItems: 3
      required: ["leg","evse","reason","penalty","alternatives"]
    event-plan-advice:
      type: "object"
      properties:
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        reason:
          type: "string"
          minLength: 1
          maxLength: 200
        alternatives:
          type: "array"
          items:
            type: "object"
            properties:
              evse:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              location:
                type: "string"
                pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
                description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
              distanceM:
                type: "integer"
              window:
                type: "object"
                properties:
                  from:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                  until:
                    type: "string"
                    pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
                    description: "a time such as 2026-11-23T14:00:00.000Z"
                required: ["from","until"]
              energyWh:
                type: "integer"
              price:
                type: "object"
                description: "minor units of the currency"
                properties:
                  amount:
                    type: "integer"
                  currency:
                    type: "string"
                    pattern: "^[A-Z]{3}$"
                    description: "ISO 4217"
                required: ["amount","currency"]
            required: ["evse","location","distanceM","window","energyWh","price"]
          minItems: 0
          maxItems: 3
      required: ["leg","evse","reason","alternatives"]
    event-price:
      type: "object"
      properties:
        session:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])/[1-9]$"
          description: "trip/number/attempt"
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        period:
          type: "object"
          properties:
            from:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
            until:
              type: "string"
              pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
              description: "a time such as 2026-11-23T14:00:00.000Z"
          required: ["from","until"]
        energyWh:
          type: "integer"
          minimum: 0
          maximum: 1000000
        price:
          type: "object"
          description: "minor units of the currency"
          properties:
            amount:
              type: "integer"
            currency:
              type: "string"
              pattern: "^[A-Z]{3}$"
              description: "ISO 4217"
          required: ["amount","currency"]
        authorization:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
      required: ["session","evse","period","energyWh","price"]
    event-progress:
      type: "object"
      properties:
        evse:
          type: "string"
          pattern: "^[a-z]{2}-[a-z]{3}/[a-z0-9-]{1,40}$"
          description: "company/name, such as br-abc/ followed by 1 to 40 characters of a-z, 0-9 and '-'"
        startedAt:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        at:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        energyWh:
          type: "integer"
          minimum: 0
          maximum: 1000000
        cost:
          type: "object"
          description: "minor units of the currency"
          properties:
            amount:
              type: "integer"
            currency:
              type: "string"
              pattern: "^[A-Z]{3}$"
              description: "ISO 4217"
          required: ["amount","currency"]
        ended:
          type: "boolean"
        authorization:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
        leg:
          type: "string"
          pattern: "^[0-9a-f]{64}/([1-9]|1[0-6])$"
          description: "trip/number"
        powerW:
          type: ["integer","null"]
          minimum: 0
          maximum: 10000000
        socPermille:
          type: ["integer","null"]
          minimum: 0
          maximum: 1000
        quote:
          type: ["object","null"]
          properties:
            tariff:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
            energyWh:
              type: "integer"
              minimum: 1
              maximum: 1000000
            maximum:
              type: "object"
              description: "minor units of the currency"
              properties:
                amount:
                  type: "integer"
                currency:
                  type: "string"
                  pattern: "^[A-Z]{3}$"
                  description: "ISO 4217"
              required: ["amount","currency"]
            plan:
              type: "string"
              pattern: "^[0-9a-f]{64}$"
              description: "32 bytes in lower-case hexadecimal"
          required: ["tariff","energyWh","maximum"]
        stopping:
          type: ["boolean","null"]
      required: ["evse","startedAt","at","energyWh","cost","ended"]
    node:
      type: "object"
      properties:
        online:
          type: "boolean"
        epoch:
          type: "integer"
          minimum: 0
          maximum: 4503599627370496
        now:
          type: "string"
          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,7})?(Z|[+-]\\d{2}:\\d{2})$"
          description: "a time such as 2026-11-23T14:00:00.000Z"
        factor:
          type: "integer"
          minimum: 1
          maximum: 7200
        majors:
          type: "array"
          items:
            type: "integer"
          minItems: 1
          maxItems: 16
        network:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "32 bytes in lower-case hexadecimal"
      required: ["online","epoch","now","factor","majors"]
