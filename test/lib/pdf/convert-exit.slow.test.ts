import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {existsSync, readdirSync, writeFileSync} from 'node:fs'
import {type AddressInfo, createServer} from 'node:net'
import {join} from 'node:path'
import test from 'ava'
import {isWindows, tempFolder} from '../../support/system/folder.ts'

// The program that takes the place of LibreOffice is a shell script.
const unlessWindows = isWindows ? test.skip : test

unlessWindows('when Mukda exits during a conversion, LibreOffice is ended and the document is removed', async (t) => {
  t.timeout(60_000, 'LibreOffice is still running')
  const server = createServer()
  t.teardown(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const {port} = server.address() as AddressInfo
  // The program runs for as long as its connection to this test is open.
  const command = join(tempFolder(t), 'soffice')
  const script = `#!/bin/sh\n"${process.execPath}" -e "net.connect(${port}, '127.0.0.1').resume()"\n`
  writeFileSync(command, script, {mode: 0o700})
  const converting = `import {listMissingLibreOfficeComponents} from './src/lib/pdf/convert.ts'
    process.stdin.on('data', () => process.exit(0))
    await listMissingLibreOfficeComponents(${JSON.stringify(command)})`
  const TMPDIR = tempFolder(t)
  const options = ['--input-type=module', '-e', converting]
  const mukda = spawn(process.execPath, options, {env: {...process.env, TMPDIR}, stdio: ['pipe', 'ignore', 'inherit']})
  t.teardown(() => void mukda.kill())
  const [connection] = await once(server, 'connection')
  t.teardown(() => connection.destroy())
  const folder = join(TMPDIR, readdirSync(TMPDIR).find((name) => name.startsWith('mukda-convert-')) ?? '?')
  t.true(existsSync(folder))
  mukda.stdin.write('exit')
  await Promise.all([once(mukda, 'exit'), once(connection.resume(), 'close')])
  t.false(existsSync(folder))
})
