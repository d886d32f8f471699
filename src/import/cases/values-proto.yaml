sync:
  toHost:
    pods:
      translateImage:
        __proto__: example.com/a
__proto__:
  polluted: true
constructor:
  prototype: 1
