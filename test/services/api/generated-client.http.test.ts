import {execFile} from 'node:child_process'
import {symlinkSync, writeFileSync} from 'node:fs'
import {join, resolve} from 'node:path'
import {pathToFileURL} from 'node:url'
import {promisify} from 'node:util'
import test from 'ava'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {fakeNationalId} from '../../support/modules/personnel/personnel-file.ts'
import {signedInClient} from '../../support/people.ts'
import {createApiClient} from '../../support/services/tokens.ts'
import {tempFolder} from '../../support/system/folder.ts'

/** A program that another team could write. It is text here, because its client exists only while the test runs. */
const program = `
import {ok} from '@oazapfts/runtime'
import * as mukda from './client.ts'

export async function run(url: string, token: string, nationalId: string) {
  mukda.defaults.baseUrl = url
  mukda.defaults.headers = {Authorization: 'Bearer ' + token}
  const strict = {prefer: 'handling=strict'}
  const before = await ok(mukda.getPersonnelOfficials())
  const official = {
    nationalId,
    title: 'นาง',
    firstName: 'มาลัย',
    surname: 'ทดลองระบบ',
    birthDate: '1988-03-05',
    enteredOn: '2012-10-01',
    personnelType: 'Civil official',
    positionTitle: 'นักวิชาการเงินและบัญชี',
    positionNumber: '9901',
    positionType: 'Knowledge worker',
    positionLevel: 'Professional',
    unitId: before.items[0]!.unitId,
    salary: 25470,
    status: 'At work',
  }
  // @ts-expect-error The client's types know the form's fields.
  const misspelt = await mukda.postPersonnelOfficials({...official, salry: 30000}, strict)
  const {id} = await ok(mukda.postPersonnelOfficials(official, strict))
  const {form} = await ok(mukda.getPersonnelOfficialsByIdCorrection(id))
  const shown = Object.fromEntries(form!.list.map(({name, value}) => [name, value]))
  const corrected = {...shown, version: form!.version!, firstName: 'มาลี', reason: 'พิมพ์ชื่อผิด'}
  await ok(mukda.postPersonnelOfficialsByIdCorrection(id, corrected, strict))
  const found = await ok(mukda.getPersonnelOfficials({q: 'ทดลองระบบ'}))
  const after = await ok(mukda.getPersonnelOfficials())
  const rows = found.items.map(({name, level}) => ({name, level}))
  return {misspelt: misspelt.status, added: after.total! - before.total!, rows}
}
`

const compilerOptions = {strict: true, noEmit: true, module: 'nodenext', allowImportingTsExtensions: true, types: []}

onceOf(test)('a typed client generated from the description lists, creates and corrects an official', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const {secret} = await createApiClient(await signedInClient(deps, nobody, 'hr-head'), {areas: ['personnel']})
  const folder = tempFolder(t)
  const files = {
    'openapi.json': (await nobody.get('/api/openapi.json?for=tokens')).text,
    'package.json': JSON.stringify({type: 'module'}),
    'tsconfig.json': JSON.stringify({compilerOptions}),
    'program.ts': program,
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction')
  const runTool = (script: string, ...args: string[]) =>
    promisify(execFile)(process.execPath, [resolve('node_modules', script), ...args], {cwd: folder})

  await runTool('oazapfts/dist/cli.js', 'openapi.json', 'client.ts')
  const {stdout: typeErrors} = await runTool('typescript/bin/tsc', '-p', '.').catch((failed) => failed)
  t.is(typeErrors, '')

  const {run} = await import(pathToFileURL(join(folder, 'program.ts')).href)
  t.deepEqual(await run(nobody.url, secret, fakeNationalId(9901)), {
    misspelt: 422,
    added: 1,
    rows: [{name: 'นางมาลี ทดลองระบบ', level: 'ชำนาญการ'}],
  })
})
