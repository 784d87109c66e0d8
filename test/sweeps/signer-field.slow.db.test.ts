// Every form that issues a letter shows who signs it. The steps of dockets, disputes and permits build their fields
// for each step, so the tests of their modules cover them.
import test from 'ava'
import {type Database, translator} from '#core'
import {signerField} from '#services/signatures'
import {buildFormWidgets, field} from '#web'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {allRoutes} from '../support/pages/all-routes.ts'
import {signedInClient} from '../support/people.ts'
import {readSignerOptions} from '../support/services/signer-field.ts'

const thai = translator('th')

/** The forms that issue a letter: the account that uses them, the table and address of their record, and their names. */
const letterForms: [account: string, table: keyof Database, record: string, ...forms: string[]][] = [
  ['hr-head', 'certificate', '/personnel/certificates', 'issue'],
  ['hr-head', 'salaryRound', '/personnel/salary-rounds', 'notification', 'publication'],
  ['hr-head', 'appraisalRound', '/appraisal/rounds', 'honours'],
  ['hr-head', 'docket', '/integrity/dockets', 'steps/:step/number'],
  ['chief-auditor', 'engagement', '/audit/engagements', 'notice', 'notice/new-days', 'preparation', 'draft-report'],
  ['chief-auditor', 'engagement', '/audit/engagements', 'wrap-up', 'closing', 'distribution/:paper/new'],
  ['chief-auditor', 'engagement', '/audit/engagements', 'report/draft-letter/sending', 'report/letter/sending'],
  ['chief-auditor', 'engagement', '/audit/engagements', 'team/impairments/:impairment/disclosure'],
  ['chief-auditor', 'finding', '/audit/findings', 'urgent-report'],
  ['chief-auditor', 'followUpRound', '/audit/findings/rounds', 'sending'],
  ['chief-auditor', 'findingEdition', '/audit/findings/editions', 'letter'],
  ['chief-auditor', 'qualityAssessment', '/audit/quality/assessments', 'sending'],
  ['secretary', 'meeting', '/meetings', 'notice', 'postponement'],
  ['secretary', 'resolution', '/resolutions', 'letters/new', 'letters/:letter'],
  ['secretary', 'oversightProject', '/oversight', 'advice', 'visits/:visit/notice', 'letters/:letter'],
  ['centre-head', 'matter', '/damrongtham/matters', 'sorting', 'telling'],
  ['privacy-officer', 'dataRequest', '/duties/privacy/requests', 'answer'],
  ['privacy-officer', 'dataBreach', '/duties/privacy/breaches', 'notice', 'supplement', 'telling'],
]

const listedPaths = letterForms.flatMap(([, , record, ...forms]) => forms.map((form) => `${record}/:id/${form}`))

/** The forms of services, which every document shares, also at a record's address, and a form without a record. */
const otherForms =
  /^\/(decisions|documents|signatures)\/|\/sign(er|ature)\/correction$|^\/damrongtham\/reports\/sending$/

onceOf(test)('every form that issues a letter has the signer field, and preselects a signer', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const forms = (await allRoutes(deps)).flatMap(({form}) => (form?.fields?.signer ? form : []))
  t.deepEqual(
    listedPaths.filter((listed) => !forms.some(({path}) => path === listed)),
    [],
  )
  const unlisted = forms.filter(({path = ''}) => !listedPaths.includes(path) && !otherForms.test(path))
  t.deepEqual(
    unlisted.flatMap(({path, fields}) => (fields?.signerChanges ? path : [])),
    [],
  )

  const nobody = await serve(t, deps)
  const shown: string[] = []
  for (const [account, table, record, ...names] of letterForms) {
    const client = await signedInClient(deps, nobody, account)
    const rows = await deps.db
      .selectFrom(table as 'meeting')
      .select('id')
      .orderBy('id', 'desc')
      .limit(30)
      .execute()
    for (const name of names.filter((each) => !each.includes(':')))
      for (const {id} of rows) {
        const path = `${record}/${id}/${name}`
        const page = await client.getJson(path)
        const signer = page.status === 200 && page.json().form?.fields.signer
        if (!signer) continue
        t.is(signer.label, thai('paperRecord.field.signer'), path)
        await readSignerOptions(t, client, path)
        t.regex((await client.get(path)).text, /<input[^>]* name="signer" type="radio"[^>]* checked/, path)
        shown.push(`${record}/${name}`)
        break
      }
  }
  t.log(shown)
  t.true(shown.length >= 19, 'the example has fewer of these forms open than it had')
})

onceOf(test)('every field for a signer accepts what a browser sends for a choice and for a typed name', async (t) => {
  const deps = await createSeededTestDeps(t, async () => {})
  const fields = (await allRoutes(deps)).flatMap(({path, form}) =>
    Object.entries(form?.fields ?? {}).flatMap(([name, each]) =>
      /^(signer|signedByName|decidedByName)$/.test(name) || each?.widget?.label === signerField.widget.label
        ? {place: `${path} ${name}`, schema: each.schema}
        : [],
    ),
  )
  t.true(fields.length > 70)
  // The grid of leave forms offers no choices, and takes only a typed name.
  for (const {place, schema} of fields.filter((each) => !each.place.startsWith('/personnel/leave/grid'))) {
    t.is(schema.safeParse(['governor', '']).data, 'governor', place)
    t.is(schema.safeParse(['', 'นายอื่น']).data, 'นายอื่น', place)
  }
})

test('a form cannot offer a typed choice on a field that would refuse it', (t) => {
  const build = (who: field.Field) =>
    buildFormWidgets({who}, 'paperRecord', thai, {who: {kind: 'radios', other: 'paperRecord.signer.other'}})
  t.is(build(signerField).visible.length, 1)
  t.throws(() => build(field.text(200)), {message: /choiceOrText/})
})
