import { defineGoFunction, defineGoFunctionWithRestArgs, type GoFunctionTable } from '../function.ts'
import { createGoError, type GoFunction, GoInt, type GoValue } from '../value.ts'

// Stands in for Helm's template functions that generate random strings, keys, passwords and certificates.
// Helm returns new values in every run. Here they are constant placeholders in the same format, so that
// manifests can be compared and nobody mistakes them for working secrets.

/** This is the base64 of "Gen", so any number of repetitions is valid base64. */
const base64Filler = 'R2Vu'

const certificateFunction = defineGoFunctionWithRestArgs([], 'any', createPlaceholderCertificate)

export const randomPlaceholderFunctions: GoFunctionTable = {
  randAlphaNum: defineRandomString('generated0'),
  randAlpha: defineRandomString('generated'),
  randAscii: defineRandomString('generated'),
  randNumeric: defineRandomString('1234567890'),
  randBytes: defineRandomString(base64Filler),
  randInt: defineGoFunction(['int', 'int'], ([minimum]) => new GoInt(minimum, 'int')),
  shuffle: defineGoFunction(['string'], ([text]) => text),
  uuidv4: defineGoFunction([], () => '00000000-0000-4000-8000-000000000000'),
  genPrivateKey: defineGoFunction(['string'], () => formatPlaceholderPem('PRIVATE KEY')),
  genCA: certificateFunction,
  genCAWithKey: certificateFunction,
  genSelfSignedCert: certificateFunction,
  genSelfSignedCertWithKey: certificateFunction,
  genSignedCert: certificateFunction,
  genSignedCertWithKey: certificateFunction,
  buildCustomCert: defineGoFunction(['string', 'string'], () => createPlaceholderCertificate()),
  derivePassword: defineGoFunctionWithRestArgs([], 'any', () => 'generated'),
  bcrypt: defineGoFunction(['string'], () => '$2a$10$generated'),
  htpasswd: defineGoFunction(['string', 'string'], ([user]) => `${user}:$2a$10$generated`),
}

/**
 * Defines a function that repeats the filler up to the requested length: `randAlpha 12` yields
 * `generatedgen`.
 */
function defineRandomString(filler: string): GoFunction {
  return defineGoFunction(['int'], ([length], { budget }) => {
    if (length < 0) throw createGoError('negative length')
    budget.chargeForString(length)
    return filler.repeat(Math.ceil(length / filler.length)).slice(0, length)
  })
}

function createPlaceholderCertificate(): GoValue {
  return { Cert: formatPlaceholderPem('CERTIFICATE'), Key: formatPlaceholderPem('RSA PRIVATE KEY') }
}

/** The base64 text says "Made by Helm at installation". */
function formatPlaceholderPem(label: string): string {
  return `-----BEGIN ${label}-----\nTWFkZSBieSBIZWxtIGF0IGluc3RhbGxhdGlvbg==\n-----END ${label}-----\n`
}
