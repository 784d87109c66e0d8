// Reads the configuration from environment variables. An invalid variable stops the program with a message that gives
// the variable's name, the problem and an example.
import {existsSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {dirname, join, resolve} from 'node:path'
import {z} from 'zod'
import {parseServerUrl} from '../db/mysql/url.ts'
import {type MailConfig, readMailConfig} from './mail-config.ts'
import {type IdentityProvider, readProviderConfig} from './provider-config.ts'

const port = z.coerce.number().int().min(0).max(65535)
const day = z.iso.date()
const logLevels = ['silent', 'error', 'warn', 'info', 'debug'] as const

const settings = {
  PORT: {schema: port.default(3000), wants: 'a port number', example: '3000'},
  HOST: {schema: z.string().min(1).default('127.0.0.1'), wants: 'an address to listen on', example: '127.0.0.1'},
  PUBLIC_URL: {
    schema: z.url({protocol: /^https?$/}).optional(),
    wants: 'the address people type, with http or https',
    example: 'https://mukda.mukdahan.go.th',
  },
  DATA_DIR: {schema: z.string().min(1).default('./data'), wants: 'a folder', example: './data'},
  DATABASE_URL: {
    schema: z
      .string()
      .regex(/^(sqlite:.+|mysql:\/\/[^/]+\/[^/?]+(\?.*)?)$/)
      .optional(),
    wants: 'sqlite:FILE or mysql://USER:PASSWORD@HOST:PORT/NAME, several hosts separated by commas',
    example: 'mysql://mukda:secret@127.0.0.1:3306/mukda',
  },
  MIGRATION_DATABASE_URL: {
    schema: z
      .string()
      .regex(/^mysql:\/\/[^/]+\/[^/?]+(\?.*)?$/)
      .optional(),
    wants: 'the address of the same database with the user that owns its tables',
    example: 'mysql://mukda_owner:secret@127.0.0.1:3306/mukda',
  },
  PROCESSES: {schema: z.coerce.number().int().min(1).max(64).optional(), wants: 'a number from 1 to 64', example: '4'},
  BACKUP_DIR: {
    schema: z.string().min(1).optional(),
    wants: 'a folder, better on another disk, or off',
    example: '/mnt/backup',
  },
  SECRET_FILE: {
    schema: z.string().min(1).optional(),
    wants: 'a file only this program may read',
    example: './data/secret',
  },
  LIBREOFFICE: {
    schema: z.string().min(1).default('soffice'),
    wants: 'the command of LibreOffice, or off',
    example: '/usr/bin/soffice',
  },
  LOG_LEVEL: {schema: z.enum(logLevels).default('info'), wants: `one of ${logLevels.join(', ')}`, example: 'info'},
  METRICS_TOKEN: {
    schema: z
      .string()
      .regex(/^[!-~]{16,}$/)
      .optional(),
    wants: 'a secret of at least 16 Latin letters, digits or signs',
    example: '<what `openssl rand -hex 24` prints>',
  },
  TLS_CERT: {schema: z.string().min(1).optional(), wants: 'a PEM file', example: '/etc/mukda/cert.pem'},
  TLS_KEY: {schema: z.string().min(1).optional(), wants: 'a PEM file', example: '/etc/mukda/key.pem'},
  TRUSTED_PROXIES: {
    schema: z
      .string()
      .regex(/^[0-9a-fA-F.:/, ]+$/)
      .optional(),
    wants: 'addresses of the proxies in front, separated by commas',
    example: '127.0.0.1',
  },
  TODAY: {schema: day.optional(), wants: 'a day as YYYY-MM-DD (demo only)', example: '2027-01-15'},
}

export type Config = {
  port: number
  host: string
  publicUrl: string | null
  dataDir: string
  databaseUrl: string
  migrationDatabaseUrl: string | null
  processes: number
  secretFile: string
  /** The folder for nightly backups, or null if they are switched off. */
  backupDir: string | null
  /** True if `BACKUP_DIR` is set, false if `backupDir` is the default. */
  isBackupDirSet: boolean
  libreOffice: string | null
  logLevel: (typeof logLevels)[number]
  metricsToken: string | null
  tls: {cert: string; key: string} | null
  trustedProxies: string[]
  mail: MailConfig | null
  provider: IdentityProvider | null
  today: string | null
  demo: boolean
  /** The language of the example province's content. It is ignored outside the demo. */
  demoLang: 'th' | 'en'
}

/** Thrown for an invalid configuration. `wrong` has one sentence for each problem. */
export class ConfigError extends Error {
  readonly wrong: string[]
  constructor(wrong: string[]) {
    super(wrong.join('\n'))
    this.wrong = wrong
  }
}

type Environment = Record<string, string | undefined>

const printWarning = (line: string): void => void process.stderr.write(`Mukda: ${line}\n`)

type ConfigOptions = Partial<Pick<Config, 'demo' | 'demoLang'>> & {warn?: typeof printWarning}

/**
 * Reads and validates the configuration.
 * @throws ConfigError that lists every invalid variable
 */
export function readConfig(env: Environment, options: ConfigOptions = {}): Config {
  const wrong: string[] = []
  const read = <K extends keyof typeof settings>(name: K): z.infer<(typeof settings)[K]['schema']> => {
    const {schema, wants, example} = settings[name]
    const input = env[name] === '' ? undefined : env[name]
    const parsed = schema.safeParse(input)
    // Hide the value: a database URL may contain a password, which could be anywhere in a malformed URL.
    const text = /DATABASE_URL|TOKEN/.test(name) ? '…' : input
    if (!parsed.success) wrong.push(`${name}="${text}" is not ${wants}. Example: ${name}=${example}`)
    return parsed.data as z.infer<(typeof settings)[K]['schema']>
  }
  const dataDir = resolve(read('DATA_DIR') ?? '.')
  const databaseUrl = read('DATABASE_URL') ?? `sqlite:${join(dataDir, 'mukda.db')}`
  const demo = options.demo === true
  const backups = read('BACKUP_DIR')
  const libreOffice = read('LIBREOFFICE')
  const cert = read('TLS_CERT')
  const key = read('TLS_KEY')
  const config: Config = {
    port: read('PORT'),
    host: read('HOST'),
    publicUrl: read('PUBLIC_URL')?.replace(/\/+$/, '') ?? null,
    dataDir,
    databaseUrl,
    migrationDatabaseUrl: read('MIGRATION_DATABASE_URL') ?? null,
    processes: read('PROCESSES') ?? 1,
    secretFile: resolve(read('SECRET_FILE') ?? join(dataDir, 'secret')),
    backupDir: chooseBackupDir(backups, {dataDir, databaseUrl, demo}),
    isBackupDirSet: backups !== undefined,
    libreOffice: libreOffice === 'off' ? null : libreOffice,
    logLevel: read('LOG_LEVEL'),
    metricsToken: read('METRICS_TOKEN') ?? null,
    tls: cert && key ? {cert, key} : null,
    trustedProxies: (read('TRUSTED_PROXIES') ?? '').split(/[, ]+/).filter(Boolean),
    mail: readMailConfig(env, demo, wrong),
    provider: readProviderConfig(env, wrong),
    today: read('TODAY') ?? null,
    demo,
    demoLang: options.demoLang ?? 'th',
  }
  if (wrong.length === 0) wrong.push(...findConflictingSettings(config, cert, key))
  wrong.push(...checkServerUrls(config, options.warn ?? printWarning))
  if (wrong.length > 0) throw new ConfigError(wrong)
  return config
}

/**
 * Chooses the folder for nightly backups, or null for no backups. The embedded database is backed up by default. A
 * database server is backed up only if `BACKUP_DIR` is set, because Mukda may then run on several machines, which must
 * share one backup folder.
 */
function chooseBackupDir(
  setting: string | undefined,
  {dataDir, databaseUrl, demo}: Pick<Config, 'dataDir' | 'databaseUrl' | 'demo'>,
): string | null {
  if (setting === 'off') return null
  // The demo reads the same `.env` file as the real installation. Demo backups go into a subfolder, so that nobody
  // mistakes them for real backups.
  if (setting) return demo ? resolve(setting, 'demo') : resolve(setting)
  return demo || embeddedDatabaseFile(databaseUrl) === null ? null : join(dataDir, 'backups')
}

/** The path of the embedded database, or null for the address of a database server. */
export const embeddedDatabaseFile = (url: string): string | null =>
  url.startsWith('sqlite:') ? resolve(url.slice('sqlite:'.length)) : null

/**
 * Validates the URLs of the database server. An unknown option causes only a warning, because URLs are often copied
 * from other programs.
 * @returns the error messages
 */
function checkServerUrls(config: Config, warn: typeof printWarning): string[] {
  const urls = Object.entries({DATABASE_URL: config.databaseUrl, MIGRATION_DATABASE_URL: config.migrationDatabaseUrl})
  const servers = urls.flatMap(([name, url]) => (url?.startsWith('mysql:') ? {name, ...parseServerUrl(url)} : []))
  for (const {name, ignored, ssl, socketPath} of servers) {
    const state = ssl ? 'uses TLS and verifies the certificate' : 'does not use TLS'
    if (ignored.length > 0) warn(`${name} has options that are ignored: ${ignored.join(', ')}. The connection ${state}`)
    if (!ssl && !socketPath && servers.some((other) => other.ssl))
      warn(`${name} does not use TLS, although the other address does. Give both the same options`)
  }
  return servers.flatMap(({name, problems}) => problems.map((problem) => `${name}: ${problem}`))
}

/** Removes the user, password and options from a database URL, so that it is safe to display. */
export const redactDatabaseUrl = (url: string): string => url.replace(/^mysql:\/\/(?:[^/]*@)?([^?]*).*/, 'mysql://$1')

/** Lists the folders that the program writes to, as pairs of environment variable name and path. */
export function listOutputFolders({dataDir, databaseUrl, secretFile, backupDir}: Config): [string, string][] {
  const file = embeddedDatabaseFile(databaseUrl)
  const database = file && dirname(file)
  return Object.entries({
    [database === dataDir ? 'DATA_DIR' : 'DATABASE_URL']: database,
    SECRET_FILE: existsSync(secretFile) ? null : dirname(secretFile),
    BACKUP_DIR: backupDir,
    TMPDIR: tmpdir(),
  }).filter((entry): entry is [string, string] => entry[1] !== null)
}

const loopback = /^(127\.\d+\.\d+\.\d+|localhost|::1)$/

function findConflictingSettings(config: Config, cert?: string, key?: string): string[] {
  const wrong: string[] = []
  const https = config.publicUrl?.startsWith('https://') === true
  if (Boolean(cert) !== Boolean(key))
    wrong.push('TLS_CERT and TLS_KEY go together. Example: TLS_CERT=cert.pem TLS_KEY=key.pem')
  if (config.processes > 1 && config.databaseUrl.startsWith('sqlite:'))
    wrong.push(
      'PROCESSES above 1 needs MariaDB or MySQL, because the embedded database has one writer. See DATABASE_URL',
    )
  if (config.demo && config.publicUrl) wrong.push('PUBLIC_URL is refused in the demo: it is for this computer alone')
  if (config.demo && !loopback.test(config.host))
    wrong.push('HOST is refused in the demo: it listens on 127.0.0.1 only')
  if (!config.demo && config.today)
    wrong.push('TODAY is for the demo only; take it away (the command line has --as-of)')
  if (loopback.test(config.host)) return wrong
  if (!https || !(config.tls || config.trustedProxies.length > 0))
    wrong.push(
      `HOST="${config.host}" is reachable by others, so people need https: PUBLIC_URL=https://... and either ` +
        'TLS_CERT with TLS_KEY, or TRUSTED_PROXIES naming the proxy that holds the certificate',
    )
  return wrong
}
