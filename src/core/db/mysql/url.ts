// Parses the URL of a database server. Error messages never quote its values, because any value may be a secret.
import {X509Certificate} from 'node:crypto'
import {readFileSync} from 'node:fs'
import type {SslOptions} from 'mysql2'

export type ServerUrl = ReturnType<typeof parseServerUrl>

/** Reads `mysql://user:pass@host1:3306,host2:3306/name?options`. `new URL` would refuse several hosts. */
export function parseServerUrl(url: string) {
  const match = /^mysql:\/\/(?:([^:/]*)(?::([^/]*))?@)?([^/]*)\/([^?]+)(?:\?(.*))?$/.exec(url)
  if (!match) throw new Error('DATABASE_URL is not mysql://USER:PASSWORD@HOST:PORT/NAME')
  const [, user = '', password = '', hosts = '', database = '', query = ''] = match
  const options = new URLSearchParams(query)
  const socketPath = options.get('socketPath')
  options.delete('socketPath')
  const problems: string[] = []
  const decode = (text: string) => {
    try {
      return decodeURIComponent(text)
    } catch {
      problems.push('write a % in the user, the password or the name as %25')
      return ''
    }
  }
  return {
    login: {user: decode(user), password: decode(password), database: decode(database)},
    hosts: hosts.split(',').map((each) => {
      const [host = '', port] = each.split(/:(?=\d+$)/)
      return {host: host.replace(/^\[|\]$/g, '') || '127.0.0.1', port: Number(port ?? 3306)}
    }),
    socketPath,
    ...readTls([...options].flatMap(spreadJson), problems),
    problems,
  }
}

type Option = [name: string, value: string]

/** Expands the mysql2 driver's JSON option `ssl={"ca":…}` into `ssl=true&ssl.ca=…`. */
function spreadJson([name, value]: Option): Option[] {
  if (name !== 'ssl' || !value.startsWith('{')) return [[name, value]]
  try {
    const entries = Object.entries(JSON.parse(value))
    return [[name, 'true'], ...entries.map(([key, it]): Option => [`ssl.${key}`, [it].flat().join('\n')])]
  } catch {
    return [[name, value]]
  }
}

/**
 * Option values that enable TLS. Weaker modes of other clients, such as `preferred`, also get full certificate
 * verification.
 */
const tlsOnValues = /^(|true|1|yes|on|strict|prefer(red)?|required?|verify[-_](ca|identity|full))$/i
const tlsOffValues = /^(false|0|no|off|disabled?)$/i

function readTls(options: Option[], problems: string[]) {
  const ssl: SslOptions = {rejectUnauthorized: true, verifyIdentity: true}
  const wishes = new Set<boolean>()
  const ignored: string[] = []
  for (const [name, value] of options) {
    const letters = name.toLowerCase().replace(/[^a-z]/g, '')
    const part = /^(?:use|require)?(?:ssl|tls)(.*)/.exec(letters)?.[1]?.replace('rootcert', 'ca')
    if (part === '' || part === 'mode') {
      wishes.add(!tlsOffValues.test(value))
      if (!tlsOnValues.test(value) && !tlsOffValues.test(value))
        problems.push(`${name} has an unknown value. Example: ssl=true`)
    } else if (part === 'ca' || part === 'cert' || part === 'key') {
      wishes.add(true)
      try {
        const pem = value.includes('-----BEGIN') ? value : readFileSync(value, 'utf8')
        // Parse the certificate now. Node.js would silently skip an invalid file and then blame the server's
        // certificate.
        if (part !== 'key') new X509Certificate(pem)
        ssl[part] = pem
        process.getBuiltinModule('node:tls').createSecureContext({cert: ssl.cert, key: ssl.key})
      } catch (error) {
        problems.push(`${name} must name a PEM file that this user can read (${(error as {code?: string}).code})`)
      }
    } else if (/^(verify|rejectunauthorized|accept)/.test(part ?? '') && tlsOnValues.test(value)) wishes.add(true)
    else ignored.push(name.replace(/[^\w.[\]-].*/s, '…'))
  }
  if (wishes.size > 1) problems.push('one option switches TLS off and another asks for it. Take one away')
  if (problems.length === 0 && Boolean(ssl.cert) !== Boolean(ssl.key)) problems.push('ssl-cert and ssl-key go together')
  return {ssl: wishes.has(true) ? ssl : null, ignored}
}
