import {writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import test from 'ava'
import {callAudit} from '../../support/api/calls/audit.ts'
import {callCommittee} from '../../support/api/calls/committee.ts'
import {callCompliance} from '../../support/api/calls/compliance.ts'
import {callDamrongtham} from '../../support/api/calls/damrongtham.ts'
import {callImports} from '../../support/api/calls/imports.ts'
import {callOfficials} from '../../support/api/calls/officials.ts'
import {callPerformance} from '../../support/api/calls/performance.ts'
import {callPersonnel} from '../../support/api/calls/personnel.ts'
import {generateClient, runToolIn} from '../../support/api/generated-client.ts'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {fakeNationalId} from '../../support/modules/personnel/personnel-file.ts'
import {signedInClient} from '../../support/people.ts'
import {createApiClient} from '../../support/services/tokens.ts'

const once = onceOf(test)

const calls = [
  callOfficials,
  callPersonnel,
  callAudit,
  callCommittee,
  callCompliance,
  callPerformance,
  callDamrongtham,
  callImports,
]

once('a generated client can call every operation, and each answer fits its schema', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const {as, listUncalled} = await generateClient(t, deps, nobody)
  t.true(listUncalled().includes('getPersonnelOfficials'))
  for (const call of calls) await call({t, deps, nobody, as})
  t.deepEqual(listUncalled(), [])
})

/** A program that another team could write. It is text here, because its client exists only while the test runs. */
const program = `
import {ok} from '@oazapfts/runtime'
import * as mukda from './client.ts'

export async function run(url: string, token: string, nationalId: string) {
  mukda.defaults.baseUrl = url
  mukda.defaults.headers = {Authorization: 'Bearer ' + token}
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
    unitId: before.items[0]!.unitId!,
    salary: 25470,
    status: 'At work',
  } as const
  // @ts-expect-error The client's types know the operation's fields.
  const misspelt = await mukda.postPersonnelOfficials({...official, salry: 30000})
  const {id, version} = await ok(mukda.postPersonnelOfficials(official))
  await ok(mukda.postPersonnelOfficialsByIdCorrection(id, {version, firstName: 'มาลี', reason: 'พิมพ์ชื่อผิด'}))
  const found = await ok(mukda.getPersonnelOfficials({q: 'ทดลองระบบ'}))
  const after = await ok(mukda.getPersonnelOfficials())
  const rows = found.items.map(({name, level}) => ({name, level}))
  return {misspelt: misspelt.status, added: after.total! - before.total!, rows}
}
`

const compilerOptions = {strict: true, noEmit: true, module: 'nodenext', allowImportingTsExtensions: true, types: []}

once('a typed client generated from the description lists, creates and corrects an official', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const {secret} = await createApiClient(await signedInClient(deps, nobody, 'hr-head'), {areas: ['personnel']})
  const {folder} = await generateClient(t, deps, nobody)
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({compilerOptions}))
  writeFileSync(join(folder, 'program.ts'), program)
  const {stdout: typeErrors} = await runToolIn(folder, 'typescript/bin/tsc', '-p', '.').catch((failed) => failed)
  t.is(typeErrors, '')

  const {run} = await import(pathToFileURL(join(folder, 'program.ts')).href)
  t.deepEqual(await run(nobody.url, secret, fakeNationalId(9901)), {
    misspelt: 422,
    added: 1,
    rows: [{name: 'นางมาลี ทดลองระบบ', level: 'ชำนาญการ'}],
  })
})
