apiVersion: v2
name: tomada
description: One company's node of a Tomada EV roaming network, with optional followers
type: application
version: 1.5.0
appVersion: "1.5.0"
kubeVersion: ">=1.27.0-0"
