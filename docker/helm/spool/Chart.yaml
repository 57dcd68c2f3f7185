apiVersion: v2
name: spool
description: A task queue for work that must not overlap, on your MySQL, MariaDB or OceanBase.
type: application
version: 0.14.0
appVersion: '0.14.0'
