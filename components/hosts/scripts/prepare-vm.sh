#!/usr/bin/env bash
# Gives a VM the site's proxy and time servers. Not by cloud-init, which would apply a change only at the next rebuild.
lock

step 'check the host'
wait_for_cloud_init
check_time
stop_at_obstacles

step 'configure the proxy'
prepare_proxy
step 'configure time'
prepare_time

finish
