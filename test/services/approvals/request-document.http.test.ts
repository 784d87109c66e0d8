// The choice of a signer on the print pages of documents that are signed through an approval request, and of leave forms.
import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import type {Client} from '../../support/app.ts'
import {unescapeTemplateHtml} from '../../support/pages/html.ts'
import type {TestAccountName} from '../../support/permissions/addresses.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {setUpApprovalOffice} from '../../support/services/paper-office.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'
import {openExampleOffice} from '../../tools/documents/offices/example.ts'

const print = async (client: Client, path: string) =>
  (await fetchPrintedDocumentText(client, path)).replace(/\s+/g, ' ')

/** Finds the link that prints the document for this person. */
async function findSignerLink(client: Client, path: string, name: string) {
  const link = new RegExp(`href="([^"]*signer[^"]*)"[^>]*>[^<]*${name}`).exec((await client.get(path)).text)?.[1]
  return link && unescapeTemplateHtml(link)
}

/** Each function turns a record of the example province into an unsigned one, and returns its print page. */
const drafts: Record<string, [reader: TestAccountName, open: (deps: Deps) => Promise<string>]> = {
  'form ปค.1': [
    'control-secretary',
    async ({db}) => {
      const signed = db.selectFrom('controlReport').select('id').where('signedOn', 'is not', null)
      const {id} = await signed.executeTakeFirstOrThrow()
      const unsigned = {state: 'reviewed', signedOn: null, signatureId: null} as const
      await db.updateTable('controlReport').set(unsigned).where('id', '=', id).execute()
      return `/duties/control/reports/${id}/print/1`
    },
  ],
  'the risk plan': [
    'control-secretary',
    async ({db}) => {
      await db.updateTable('riskPlan').set({state: 'draft'}).execute()
      return `/duties/control/plans/${(await db.selectFrom('riskPlan').select('id').executeTakeFirstOrThrow()).id}/print`
    },
  ],
  'the compliance statement': ['hr-head', async () => '/compliance/years/2570/statement/print'],
  'the PMQA report': [
    'hr-head',
    async ({db}) => {
      const years = db.selectFrom('duty').select('id').where('kind', '=', 'pmqa').orderBy('fiscalYear', 'desc')
      return `/duties/years/${(await years.executeTakeFirstOrThrow()).id}/pmqa/print`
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
      return `/personnel/leave/${id}/print`
    },
  ],
}

const governorName = 'นายเกรียง เมืองมั่น'

async function openDraft(t: ExecutionContext, [reader, open]: (typeof drafts)[string]) {
  const {deps, clientFor} = await openExampleOffice(t)
  await deps.db.deleteFrom('mandate').where('office', '=', 'governor').execute()
  return {deps, clientFor, client: clientFor(reader), path: await open(deps)}
}

for (const [title, draft] of Object.entries(drafts))
  test(`${title} names the signer whom the office chose last, and whoever acts for an absent governor`, async (t) => {
    const {deps, client, path} = await openDraft(t, draft)
    t.true((await print(client, path)).includes(`(${governorName})`))
    t.is(await findSignerLink(client, path, ''), undefined)

    await insertDeputyWithMandates(deps, {kind: 'delegated'})
    const delegated = deputySignature('delegated')[1] ?? ''
    t.true((await print(client, (await findSignerLink(client, path, deputyName)) ?? path)).includes(delegated))
    t.true((await print(client, path)).includes(delegated))
    t.false((await print(client, (await findSignerLink(client, path, governorName)) ?? path)).includes(deputyName))
    t.false((await print(client, path)).includes(deputyName))

    await deps.db.deleteFrom('documentDraft').execute()
    await deps.db.updateTable('mandate').set({kind: 'acting-for'}).where('office', '=', 'governor').execute()
    t.true((await print(client, path)).includes(deputySignature('acting-for')[1] ?? ''))
  })

test('a reader of a draft cannot choose its signer', async (t) => {
  const {deps, clientFor, client, path} = await openDraft(t, drafts['the risk plan']!)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const link = await findSignerLink(client, path, deputyName)
  t.truthy(link)
  t.false((await print(clientFor('chief-auditor'), link ?? '')).includes(deputyName))
  t.false((await print(client, path)).includes(deputyName))
})

test('the signer who was chosen for a draft is named on its request, and can be changed on either page', async (t) => {
  const {deps, governor, staff, mandate} = await setUpApprovalOffice(t)
  const {client} = await staff('hr-head', 'หัวหน้ากลุ่มงานบุคคล')
  const deputy = await staff(null, 'นายวีระ รับมอบ')
  await mandate(deputy, {matters: ['gift-policy']})
  const policy = {fiscalYear: '2570', words: 'ไม่รับของขวัญ', route: 'governor'}
  const path = `${(await client.post('/integrity/gift-policies/new', {...policy, asDraft: 'on'})).location}/print`
  const namesDeputy = async (page: string) => (await print(client, page)).includes('(นายวีระ รับมอบ)')
  t.true(await namesDeputy(path))
  t.false(await namesDeputy(`${path}?signer=${governor.accountId}`))
  const {location: request} = await client.post('/integrity/gift-policies/new', policy)
  t.is((await deps.db.selectFrom('decision').select('id').execute()).length, 1)
  t.false(await namesDeputy(`${request}/print`))
  t.true(await namesDeputy(`${path}?signer=${deputy.accountId}`))
  t.true(await namesDeputy(`${request}/print`))
})
