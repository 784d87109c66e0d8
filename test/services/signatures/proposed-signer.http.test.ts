// The signer whom the forms that record a signature from paper propose.

import test, {type ExecutionContext} from 'ava'
import {type Deps, listDeclaredDocuments} from '#core'
import {signerWidget} from '#services/signatures'
import type {Client} from '../../support/app.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import type {TestAccountName} from '../../support/permissions/addresses.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {sampleScanUpload} from '../../support/services/pen-office.ts'
import {loadCallerOfClient} from '../../support/services/tasks.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'
import {openExampleOffice} from '../../tools/documents/offices/example.ts'

const governorName = 'นายเกรียง เมืองมั่น'

type Pages = {print: string; form: string; field?: string}

/** Each function turns a record of the example province into an unsigned one. */
const documents = {
  'form ปค.1': [
    'control-secretary',
    async ({db}) => {
      const signed = db.selectFrom('controlReport').select('id').where('signedOn', 'is not', null)
      const {id} = await signed.executeTakeFirstOrThrow()
      const unsigned = {state: 'reviewed', signedOn: null, signatureId: null, sentOn: null} as const
      await db.updateTable('controlReport').set(unsigned).where('id', '=', id).execute()
      return {print: `/duties/control/reports/${id}/print/1`, form: `/duties/control/reports/${id}/from-paper`}
    },
  ],
  'the risk plan': [
    'control-secretary',
    async ({db}) => {
      await db.updateTable('riskPlan').set({state: 'draft'}).execute()
      const {id} = await db.selectFrom('riskPlan').select('id').executeTakeFirstOrThrow()
      return {print: `/duties/control/plans/${id}/print`, form: `/duties/control/plans/${id}/from-paper`}
    },
  ],
  'a leave form': [
    'hr-head',
    async ({db}) => {
      const leaves = db.selectFrom('officialLeave').select(['id', 'officialId']).where('kind', '=', 'vacation')
      const {id, officialId} = await leaves.where('state', '=', 'waiting').executeTakeFirstOrThrow()
      // The governor approves the leave of the internal audit unit.
      const unitId = db.selectFrom('unit').select('id').where('kind', '=', 'audit-unit').limit(1)
      await db.updateTable('official').set({unitId}).where('id', '=', officialId).execute()
      return {print: `/personnel/leave/${id}/print`, form: `/personnel/leave/${id}/decision`, field: 'decidedByName'}
    },
  ],
} satisfies Record<string, [TestAccountName, (deps: Deps) => Promise<Pages>]>

async function openOffice(t: ExecutionContext, kind: 'delegated' | 'acting-for') {
  const office = await openExampleOffice(t)
  await office.deps.db.deleteFrom('mandate').where('office', '=', 'governor').execute()
  await insertDeputyWithMandates(office.deps, {kind})
  return office
}

const readForm = async (client: Client, path: string) =>
  prefilledValues((await client.getJson(path)).json().form) as Record<string, string>

async function printFor(client: Client, path: string, name: string) {
  const link = new RegExp(`href="[^"]*signer(?:=|&#x3D;)([\\w.]+)"[^>]*>[^<]*${name}`).exec(
    (await client.get(path)).text,
  )
  return fetchPrintedDocumentText(client, link ? `${path}?signer=${link[1]}` : path)
}

for (const kind of ['delegated', 'acting-for'] as const)
  test(`under a mandate (${kind}), a paper form proposes whom the printout names, and lists the posts`, async (t) => {
    const {deps, clientFor} = await openOffice(t, kind)
    for (const [title, [reader, open]] of Object.entries(documents)) {
      const {print, form, field = 'signer'}: Pages = await open(deps)
      const client = clientFor(reader)
      if (kind === 'acting-for') t.is((await readForm(client, form))[field], deputyName, title)
      for (const name of [governorName, deputyName]) {
        t.true((await printFor(client, print, name)).includes(`(${name})`), title)
        t.is((await readForm(client, form))[field], name, title)
      }
      const {options} = (await client.getJson(form)).json().form.fields[field]
      const deputy = options.find(({label}: {label: string}) => label === deputyName)
      t.true(deputy.help.includes(deputySignature(kind)[1]), title)
    }
  })

test('no action that is recorded from paper proposes a governor for whom somebody acts', async (t) => {
  const {deps, clientFor} = await openOffice(t, 'acting-for')
  const {actor} = await loadCallerOfClient(deps, clientFor('hr-head'))
  const typing = {...deps, actor}
  const province = deps.db.selectFrom('unit').select('id').where('kind', '=', 'province')
  const {id: unitId} = await province.executeTakeFirstOrThrow()
  const proposed: Record<string, string | undefined> = {}
  for (const [act, load] of listDeclaredDocuments(deps.modules).flatMap(({paper = {}}) => Object.entries(paper))) {
    const entries = deps.db.selectFrom('signature').select(['subjectId', 'unitId']).where('act', '=', act)
    const target = (await entries.executeTakeFirst()) ?? {subjectId: '', unitId}
    // Some policies need a record, of which the example province has none from paper.
    const power = await (await load()).power?.(typing, target).catch(() => undefined)
    const widget = power && (await signerWidget(typing, power))
    const options = Array.isArray(widget?.options) ? widget.options : []
    if (options.some(({label}) => label === governorName))
      proposed[act] = options.find(({value}) => value === widget?.initial)?.label
  }
  t.true(Object.keys(proposed).length > 10)
  t.deepEqual(
    Object.keys(proposed).filter((act) => proposed[act] === governorName),
    [],
  )
})

test('a leave that a deputy signed under a recorded mandate counts as signed for the governor', async (t) => {
  const {deps, clientFor} = await openOffice(t, 'delegated')
  const {form} = await documents['a leave form'][1](deps)
  const client = clientFor('hr-head')
  const typed = {outcome: 'approve', decidedOn: deps.clock.today(), decidedByName: deputyName}
  t.is((await client.post(form, {...(await readForm(client, form)), ...typed})).status, 303)
  const leaves = deps.db.selectFrom('officialLeave').select('signedAs').where('decidedByName', '=', deputyName)
  t.deepEqual(await leaves.execute(), [{signedAs: 'governor'}])
})

test('a typed signer other than the printed one raises a question', async (t) => {
  const {deps, clientFor} = await openOffice(t, 'delegated')
  const {print, form} = await documents['form ปค.1'][1](deps)
  const client = clientFor('control-secretary')
  await printFor(client, print, deputyName)
  const typed = {...(await readForm(client, form)), doneOn: deps.clock.today(), signer: governorName, confirmed: 'none'}
  const {text} = await client.upload(form, typed, {...sampleScanUpload, field: 'scans'})
  t.regex(text, /ต่างจากฉบับที่พิมพ์/)
})
