// Turns an office file into a PDF with LibreOffice, in a process and a folder of its own.
import {spawn} from 'node:child_process'
import {mkdir, mkdtemp, readFile, rm, writeFile} from 'node:fs/promises'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import {pdfLimits} from './book.ts'

const setting = (path: string, name: string, value: string) =>
  `<item oor:path="/org.openoffice.Office.${path}"><prop oor:name="${name}" oor:op="fuse"><value>${value}</value></prop></item>`

/** A document runs no macro, and fetches nothing that it links to, from this machine or another. */
const profile = `<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
${setting('Common/Security/Scripting', 'DisableMacrosExecution', 'true')}
${setting('Common/Security/Scripting', 'DisableActiveContent', 'true')}
${setting('Common/Security/Scripting', 'BlockUntrustedRefererLinks', 'true')}
${setting('Writer/Content/Update', 'Link', '2')}
${setting('Calc/Content/Update', 'Link', '1')}
</oor:items>`

const mostKilobytes = 1_500_000
const isWindows = process.platform === 'win32'

let last: Promise<unknown> = Promise.resolve()

/** One file at a time. Null if LibreOffice is not installed, cannot read the file, or needs too much time or memory. */
export function convertToPdf(command: string, bytes: Uint8Array, extension: string): Promise<Buffer | null> {
  const mine = last.then(() => convert(command, bytes, extension))
  last = Promise.allSettled([mine]).then(() => {})
  return mine
}

async function convert(command: string, bytes: Uint8Array, extension: string): Promise<Buffer | null> {
  const folder = await mkdtemp(join(tmpdir(), 'mukda-convert-'))
  try {
    await mkdir(join(folder, 'profile', 'user'), {recursive: true})
    await writeFile(join(folder, 'profile', 'user', 'registrymodifications.xcu'), profile)
    await writeFile(join(folder, `file.${extension}`), bytes)
    const ownProfile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`
    await run(command, [ownProfile, '--headless', '--norestore', '--convert-to', 'pdf', `file.${extension}`], folder)
    return await readFile(join(folder, 'file.pdf')).catch(() => null)
  } finally {
    await rm(folder, {recursive: true, force: true, maxRetries: 3})
  }
}

function run(command: string, options: string[], folder: string): Promise<void> {
  // the program's own environment holds passwords
  const env = {PATH: process.env.PATH, SystemRoot: process.env.SystemRoot, HOME: folder, TMPDIR: folder, TEMP: folder}
  const how = {cwd: folder, env, stdio: 'ignore', detached: !isWindows} as const
  const child = isWindows
    ? spawn(command, options, how)
    : spawn('/bin/sh', ['-c', `ulimit -d ${mostKilobytes}; exec "$0" "$@"`, command, ...options], how)
  const timer = setTimeout(() => {
    // the command starts LibreOffice as a child, so their whole group is ended
    try {
      if (isWindows)
        spawn('taskkill', ['/pid', String(child.pid), '/t', '/f'], {stdio: 'ignore'}).on('error', () => child.kill())
      else process.kill(-Number(child.pid), 'SIGKILL')
    } catch {
      // it has just ended by itself
    }
  }, pdfLimits.secondsEach * 1000)
  const {promise, resolve} = Promise.withResolvers<void>()
  child.on('error', () => resolve()).on('exit', () => resolve())
  return promise.finally(() => clearTimeout(timer))
}
