controlPlane: *nowhere
