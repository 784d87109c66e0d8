// Builds minimal X.509 certificates by hand, because Node.js cannot create them and Windows has no openssl.
import {generateKeyPairSync, sign, X509Certificate} from 'node:crypto'
import {isIPv4} from 'node:net'
import {once} from '#lib'

const tags = {
  boolean: 1,
  integer: 2,
  bits: 3,
  bytes: 4,
  oid: 6,
  text: 12,
  time: 23,
  sequence: 48,
  set: 49,
  dns: 130,
  ip: 135,
  version: 160,
  extensions: 163,
}

/** A value in DER: its tag, its length, its content. */
function der(tag: keyof typeof tags, ...parts: (Buffer | string | number[])[]): Buffer {
  const content = Buffer.concat(parts.map((part) => Buffer.from(part)))
  const size = content.length
  const length = size < 128 ? [size] : size < 256 ? [0x81, size] : [0x82, size >> 8, size & 255]
  return Buffer.from([tags[tag], ...length, ...content])
}

const ed25519 = der('sequence', der('oid', [43, 101, 112]))
const commonName = der('oid', [85, 4, 3])
const subjectAltName = der('oid', [85, 29, 17])
const isAuthority = der('sequence', der('oid', [85, 29, 19]), der('bytes', der('sequence', der('boolean', [255]))))
const nameOf = (host: string) => der('sequence', der('set', der('sequence', commonName, der('text', `test ${host}`))))

/**
 * Creates a certificate and key for a host, valid from 2000 to 2049. Without an issuer, the certificate is self-signed
 * and can sign others.
 */
export function createTestCertificate(host: string, issuer?: {host: string; key: string}) {
  const {publicKey, privateKey} = generateKeyPairSync('ed25519')
  const altName = isIPv4(host) ? der('ip', host.split('.').map(Number)) : der('dns', host)
  const address = der('sequence', subjectAltName, der('bytes', der('sequence', altName)))
  const fields = der(
    'sequence',
    der('version', der('integer', [2])),
    der('integer', [1]),
    ed25519,
    nameOf(issuer?.host ?? host),
    der('sequence', der('time', '000101000000Z'), der('time', '491231000000Z')),
    nameOf(host),
    publicKey.export({type: 'spki', format: 'der'}),
    der('extensions', der('sequence', address, issuer ? [] : isAuthority)),
  )
  const signed = der('sequence', fields, ed25519, der('bits', [0], sign(null, fields, issuer?.key ?? privateKey)))
  return {host, key: privateKey.export({type: 'pkcs8', format: 'pem'}), cert: String(new X509Certificate(signed))}
}

export const loopbackCertificate = once(() => {
  const {key, cert} = createTestCertificate('127.0.0.1')
  return {key, cert}
})
