import {isUtf8} from 'node:buffer'
import {existsSync, readFileSync} from 'node:fs'
import {inspect, parseEnv} from 'node:util'
import {ConfigError} from '#core'
import {decodeText} from '#lib/sheets'

/** The environment. Variables that are not set are taken from `.env` in the current folder. */
export function loadEnvironment(): NodeJS.ProcessEnv {
  if (!existsSync('.env')) return process.env
  const bytes = readFileSync('.env')
  // Loading the detector would add 0.15 s and 55 MB to every start, so only a file that is not UTF-8 is given to it.
  const written = parseEnv(isUtf8(bytes) ? new TextDecoder().decode(bytes) : decodeText(bytes))
  for (const [name, value] of Object.entries(written)) process.env[name] ??= value
  return process.env
}

/**
 * Runs `program`. If startup fails, for example because of an invalid setting, prints a readable message and exits.
 * @param showsStack prints the stack trace, for developers
 */
export async function runOrExit(program: () => Promise<void>, {showsStack = false} = {}): Promise<void> {
  try {
    await program()
  } catch (error) {
    const messages = error instanceof ConfigError ? error.wrong : [explain(error, showsStack)]
    process.stderr.write(`Mukda cannot start:\n${messages.map((line) => `  - ${line}\n`).join('')}`, () =>
      process.exit(1),
    )
  }
}

function explain(error: unknown, showsStack: boolean): string {
  const {code, message, address, port} = error as {code?: string; message?: string; address?: string; port?: number}
  if (code === 'EADDRINUSE') return `port ${port} is in use by another program. Example: PORT=3001`
  if (code === 'EACCES') return `${message}. Is the folder or port allowed for this user?`
  if (code === 'ECONNREFUSED')
    return `the database does not answer at ${address}:${port}. Is it running? See DATABASE_URL`
  return showsStack ? inspect(error) : message || String(code ?? error)
}
