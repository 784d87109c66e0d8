import test, {type ExecutionContext} from 'ava'
import {onceOf, onServer} from '../../../../support/database.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../../../../support/modules/audit/engagement-walk.ts'
import {procedureInput} from '../../../../support/modules/audit/programmes.ts'
import {openRenderedForm, thaiText} from '../../../../support/pages/long-form.ts'

async function submitCombinedForms(t: ExecutionContext, count: number): Promise<void> {
  t.timeout(1_800_000)
  const office = await setUpEngagementWithUsers(t)
  const {deps, engagement, people} = office
  const {chief, auditor, head} = people
  const reach = (state: string) => engagementLifecycleStages.find((each) => each.state === state)?.come(t, office)
  const open = (who: typeof chief, name: string) => openRenderedForm(who.client, `${engagement}/${name}`)
  await reach('notified')
  const officialId = auditor.caller.actor.officialId ?? ''
  for (let added = 1; added < count; added++)
    await postAndAssertAccepted(t, auditor, `${engagement}/programme/procedures`, procedureInput({officialId}))
  await reach('programme-approved')
  t.is(await (await open(chief, 'opening')).submitAtFullLength(), 'saved')

  const results = await open(auditor, 'results')
  t.is(await results.submitAtFullLength({severity: 'ต่ำ', title: thaiText(240), sign: 'yes'}), 'saved')
  const findings = await deps.db.selectFrom('finding').select('recommendation').execute()
  t.is(findings.filter(({recommendation}) => recommendation === thaiText(8000)).length, count)
  t.is(await (await open(chief, 'paper-reviews')).submit({reviewed: 'yes'}), 'saved')
  t.is(await (await open(chief, 'wrap-up')).submitAtFullLength({letter: 'มห 1', signerChanges: ''}), 'saved')

  const responses = await openRenderedForm(head.client, `/audits/${engagement.slice(-26)}/responses`)
  t.is(await responses.submitAtFullLength({stance: 'in-part'}), 'saved')

  // Mukda proposes a summary and orders that are longer than what may be typed into their fields.
  const proposed = await open(chief, 'reporting')
  t.is(await proposed.submit({propose: ''}), 'saved')
  const {orders}: {orders: {what: string}[]} = await readPageJson(chief, `${engagement}/report`)
  t.is(orders.filter(({what}) => what.startsWith(thaiText(8000))).length, count)
  t.is(await (await open(chief, 'reporting')).submitAtFullLength(), 'saved')
}

onceOf(test)(
  'an engagement with 70 procedures and findings passes its combined forms with every text at full length',
  (t) => submitCombinedForms(t, 70),
)

// The letter with 70 such findings would exceed MariaDB's default `max_allowed_packet`.
onServer(test)(
  'an engagement with 20 procedures and findings passes its combined forms with every text at full length',
  (t) => submitCombinedForms(t, 20),
)
