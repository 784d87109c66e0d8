// Submits the choices that forms offer in the example province. The action must not refuse any of them.
import test from 'ava'
import {type Database, translator} from '#core'
import {conflict} from '#lib'
import {civilServant} from '#modules/personnel/official/official.ts'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {fillAndSend} from '../support/pages/fill-form.ts'
import {signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'
import {decodeHtmlEntities, parseHtmlForms} from '../tools/compare/html.ts'

/** An account, an address whose `{column}`s are filled from the rows of a table, and the fields to try. */
const forms: [account: string, table: keyof Database | null, address: string, fields: string[]][] = [
  ['hr-head', null, '/personnel/officials/new', ['positionLevel']],
  ['hr-head', null, '/personnel/positions/new', ['levelLow', 'levelHigh']],
  ['hr-head', null, '/personnel/orders/new', ['correctsOrderId']],
  ['hr-head', 'official', '/personnel/orders/new?kind=promote&officialId={id}', ['toPositionLevel']],
  ['hr-head', 'personnelOrder', '/personnel/orders/{id}/lines/new?q=ศรี', ['officialId']],
  ['hr-head', null, '/personnel/salary-rounds/new', ['round']],
  ['hr-head', null, '/appraisal/rounds/new', ['fiscalYear']],
  ['hr-head', 'unit', '/personnel/units/{id}/merger', ['intoId']],
  ['hr-head', 'unit', '/personnel/units/{id}/placing', ['reportsToId']],
  ['secretary', 'agendaItem', '/meetings/{meetingId}/items/{id}/edit', ['part']],
  ['secretary', 'resolution', '/meetings/{meetingId}/items/{itemId}/dissents', ['memberId']],
  ['chief-auditor', null, '/audit/findings/others/new', ['auditableId']],
  ['chief-auditor', 'engagement', '/audit/engagements/{id}/team/members/new', ['officialId', 'role']],
  ['chief-auditor', 'engagement', '/audit/engagements/{id}/matrix/findings', ['rowId']],
  ['chief-auditor', 'workingPaper', '/audit/engagements/{engagementId}/references/{id}/new', ['toId']],
  ['chief-auditor', 'finding', '/audit/findings/{id}/tort/handover', ['auditorId']],
  ['chief-auditor', 'qualityAssessment', '/audit/quality/assessments/{id}/assessors/new', ['assessorId', 'role']],
  ['chief-auditor', 'ruleResult', '/compliance/results/{id}/assignment', ['assigneeId']],
  ['head-of-office', 'docket', '/integrity/dockets/{id}/bars/new', ['account']],
]

const maxRecords = 3
const maxChoices = 12

/** Returns the answer that another field needs before the page offers this option, if it needs one. */
function readCondition(html: string, name: string, value: string): {field: string; is: string[]} | null {
  const select = new RegExp(`<select[^>]* name="${name}".*?</select>`, 's').exec(html)?.[0] ?? ''
  const json = new RegExp(`<option value="${value}"[^>]* data-only-if="([^"]*)"`).exec(select)?.[1]
  return json ? JSON.parse(decodeHtmlEntities(json)) : null
}

onceOf(test)('no form refuses a choice that it offers', async (t) => {
  t.timeout(600_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const clients = new Map<string, typeof nobody>()
  for (const [account] of forms) clients.set(account, await signedInClient(deps, nobody, account))
  // Rolls back every write, so that each choice meets the record as its page showed it.
  deps.listeners.unshift({
    listen() {
      throw conflict('refusal.demoOnlyHere')
    },
  })
  const refused = new Set<string>()
  let accepted = 0

  /** Submits each choice of the fields. Returns whether the address showed a form. */
  async function tryPage(account: string, page: string, pattern: string, names: string[]): Promise<boolean> {
    const client = clients.get(account) ?? nobody
    const user = {name: account, origin: nobody.url, cookie: client.cookie ?? ''}
    const {status, text} = await client.get(page)
    const form = parseHtmlForms(text, page).find(({fields}) => fields.some(({name}) => name === 'submission'))
    if (status !== 200 || !form) return false
    for (const name of names) {
      const choices = form.controls.flatMap((control) => (control.name === name ? control.choices : [])).filter(Boolean)
      for (const value of choices.filter((_, at) => at % Math.ceil(choices.length / maxChoices) === 0)) {
        const condition = readCondition(text, name, value)
        if (condition?.is.length === 0) continue
        const answers = {[name]: value, ...(condition && {[condition.field]: condition.is.at(-1) ?? ''})}
        const fields = [
          ...form.fields.filter((each) => !(each.name in answers)),
          ...Object.entries(answers).map(([name, value]) => ({name, value, fixed: false})),
        ]
        const {errors, message} = await fillAndSend({user, page, form: {...form, fields}}, name)
        if (errors[name]) refused.add(`${pattern} ${name}: ${errors[name]}`)
        if (message === translator('th')('refusal.demoOnlyHere')) accepted++
      }
    }
    return true
  }

  for (const [account, table, address, names] of forms) {
    const rows: Record<string, unknown>[] = table ? await deps.db.selectFrom(table).selectAll().execute() : [{}]
    let shown = 0
    for (const row of rows.filter(({personnelType = civilServant}) => personnelType === civilServant).toReversed()) {
      const page = encodeURI(address.replace(/\{(\w+)\}/g, (_, column) => String(row[column])))
      if ((await tryPage(account, page, address, names)) && ++shown === maxRecords) break
    }
    if (shown === 0) refused.add(`${address} shows no form`)
  }
  t.deepEqual([...refused], [])
  t.true(accepted > 100, `${accepted} choices were accepted`)
})
