#!/bin/bash
for n in $(seq 6); do redis-server node-$n.conf & done
redis-cli --cluster create 127.0.0.1:2480{1..6} --cluster-replicas 1
