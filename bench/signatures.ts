// Measures the pages of signatures in an office with few and with many orders out for signature. Half of the orders are
// submitted, and the others are only printed.
import {serve} from '../test/support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../test/support/example.ts'
import {extractErrorText} from '../test/support/modules/committee/meetings.ts'
import {signedInClient} from '../test/support/people.ts'
import {disablePermissionReplay} from '../test/support/permissions/replay.ts'
import {measureMedianTimes, reportBenchmark} from './ratio.ts'

const sizes = {few: 10, many: 200}
const limitMs = 100

const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]

async function prepareOffice(orderCount: number) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const officials = await deps.db
    .selectFrom('official')
    .select(['id', 'salary'])
    .where('salary', '>', 0)
    .where('personnelType', '=', 'ข้าราชการ')
    .where('id', 'not in', ({selectFrom}) =>
      selectFrom('account').select('officialId').where('officialId', 'is not', null),
    )
    .where('status', '=', 'ปฏิบัติราชการ')
    .execute()
  async function submit(path: string, fields: Record<string, string>) {
    const {location, text} = await hr.post(path, fields)
    if (!location) throw new Error(`${path} is refused: ${extractErrorText(text)}`)
    return location.split(/[?#]/)[0] ?? ''
  }
  let request = ''
  for (let at = 0; at < orderCount; at++) {
    const heading = {kind: 'salary', subject: `ให้ข้าราชการได้รับเงินเดือน ${at}`, effectiveOn: '1/2/2570'}
    const order = await submit('/personnel/orders', heading)
    const {id: officialId = '', salary} = officials[at % officials.length] ?? {}
    await submit(`${order}/lines`, {officialId, toSalary: String(Number(salary) / 100 + 100), unusualConfirmed: 'yes'})
    if (at % 2 === 0) await hr.get(`${order}/print?copy=clean`)
    else request = await submit(`${order}/proposal`, {route: 'governor'})
  }
  const signatures = await deps.db.selectFrom('signature').select('id').where('source', '=', 'paper').execute()
  const forms = await Array.fromAsync(signatures, async ({id}) => {
    const path = `/signatures/${id}/correction`
    return (await hr.get(path)).status === 200 ? [path] : []
  })
  const paths = {
    'out for signature': '/decisions/paper',
    'a request': request,
    'the form that records a signature': `${request}/paper`,
    'the form that corrects a signature': forms.flat()[0] ?? '',
  }
  const {total} = (await hr.getJson('/decisions/paper')).json()
  return {hr, paths, total}
}

const few = await prepareOffice(sizes.few)
const many = await prepareOffice(sizes.many)
for (const name of Object.keys(few.paths) as (keyof typeof few.paths)[]) {
  const [fewMs = 0, manyMs = 0] = await measureMedianTimes(
    ...[few, many].map(({hr, paths}) => async () => {
      const {status} = await hr.get(paths[name])
      if (status !== 200) throw new Error(`${name} answers ${status}`)
    }),
  )
  const detail = `${manyMs.toFixed(0)} ms with ${many.total} documents out, ${fewMs.toFixed(0)} ms with ${few.total}`
  reportBenchmark({name: `${name}, in ms`, ratio: manyMs, limit: limitMs, atLeast: false, detail})
}
for (const close of teardowns.reverse()) await close()
