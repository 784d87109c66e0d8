// The report of an example engagement, the governor's orders, and the follow-up to its end.

import type {Tx} from '#core'
import {
  changeObjective,
  concludeEngagement,
  giveAdvice,
} from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import {objectivesOf} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {cancelEngagement, closeEngagement, startFieldwork} from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {distribute} from '#modules/audit/fieldwork/report/distribution.actions.ts'
import {proposeReport, putOrder, writeReport} from '#modules/audit/fieldwork/report/report.actions.ts'
import {draftedOrder} from '#modules/audit/fieldwork/report/report.ts'
import {askExtension, reportProgress} from '#modules/audit/follow-up/auditee/response.actions.ts'
import {findings, findingsOf} from '#modules/audit/follow-up/finding/finding.store.ts'
import {
  closeFinding,
  recordFollowUp,
  reopenFinding,
  verifyFinding,
} from '#modules/audit/follow-up/finding/follow-up/follow-up.actions.ts'
import type {FindingTable} from '#modules/audit/follow-up/finding/tables.ts'
import {sign} from '#services/approvals'
import {addDays} from '#thai'
import {kindOf, laterLetter, standing, type Telling} from './engagement-deeds.ts'
import {draftAt} from './engagement-drafts.ts'
import type {FindingStep} from './engagement-story.ts'
import {textFile} from './text-file.ts'
import {workText} from './texts/engagements.ts'

const proposedAt = 68

/** Adds the steps of a consulting engagement, which gives advice instead of findings. */
export function advised(scenario: Telling): void {
  const {ids, put} = scenario
  put(0, 'chief-auditor', async (tx) => {
    const {version} = await standing(tx, scenario)
    await startFieldwork(tx, ids.engagement, {onDay: tx.today, version})
  })
  put(30, 'auditor', async (tx) => {
    const {version} = await standing(tx, scenario)
    const answer = scenario.story.conclusion ?? ''
    await giveAdvice(tx, ids.engagement, {answer, version})
  })
}

export function reported(scenario: Telling): void {
  const {story, ids, put} = scenario
  const consulting = kindOf(story) === 'consulting'
  put(proposedAt - 4, 'auditor', async (tx) => {
    if (!consulting) {
      for (const {id, version} of await objectivesOf(tx.db, ids.engagement))
        await changeObjective(tx, ids.engagement, id, {conclusion: story.conclusion ?? '', version})
      const {version} = await standing(tx, scenario)
      await concludeEngagement(tx, ids.engagement, {conclusion: story.conclusion ?? '', version})
    }
    await writeReport(tx, ids.engagement, {summary: story.conclusion ?? '', rating: story.rating ?? null, version: 0})
    const [first] = await findingsOf(tx.db, ids.engagement)
    if (story.order && first)
      await putOrder(tx, ids.engagement, {...draftedOrder(first, null, tx.today), what: story.order}, null)
  })
  put(proposedAt, 'chief-auditor', async (tx, deps) => {
    ids.report = await proposeReport(tx, deps, ids.engagement, {route: 'governor', note: null})
  })
  if (!consulting && !scenario.reaches('follow-up')) return
  put(proposedAt + 5, 'governor', (tx, deps) =>
    sign(tx, deps, ids.report, {outcome: story.order ? 'order' : 'note', words: null, returnTo: null, version: 1}),
  )
  put(proposedAt + 9, 'auditor', (tx, deps) =>
    distribute(tx, deps, ids.engagement, 'report', {
      recipients: ['ผู้ว่าราชการจังหวัดมุกดาหาร', story.agency],
      others: null,
      letter: laterLetter(scenario.letter, 22),
      sentOn: tx.today,
      way: 'letter',
    }),
  )
}

export const closed = (scenario: Telling): void =>
  scenario.put(scenario.story.closesOn ?? 180, 'chief-auditor', async (tx) => {
    const {version} = await standing(tx, scenario)
    await closeEngagement(tx, scenario.ids.engagement, {onDay: tx.today, version})
  })

export const cancelled = (scenario: Telling, reason: string): void =>
  scenario.put(-10, 'chief-auditor', async (tx) => {
    const {version} = await standing(tx, scenario)
    await cancelEngagement(tx, scenario.ids.engagement, {reason, version})
  })

/** Adds the follow-up steps for an example engagement's findings. */
export function remedied({story, ids, put, desk}: Telling): void {
  for (const [at, {steps}] of story.findings.entries())
    for (const step of steps ?? [])
      put(draftAt + step.on, doerOf(step, desk.head), async (tx) => {
        const finding = await findings.locked(tx, ids.findings[at] ?? '', null)
        if (finding) await take(tx, finding, step)
      })
}

const doerOf = ({does}: FindingStep, head: string): string => {
  if (does === 'progress' || does === 'extension') return head
  return does === 'close' || does === 'reopen' ? 'chief-auditor' : 'auditor'
}

function take(tx: Tx, {id, version, dueOn}: FindingTable, step: FindingStep): Promise<unknown> {
  const {does, words: text, percent} = step
  const seen = {
    onDay: tx.today,
    words: text,
    returned: step.returned === undefined ? null : step.returned * 100,
    version,
  }
  const evidence = [textFile(workText.remedyFileName, text)]
  if (does === 'progress')
    return reportProgress(tx, id, {words: text, percent: percent ?? 0}, percent === 100 ? evidence : [])
  if (does === 'extension') {
    const since = dueOn !== null && dueOn > tx.today ? dueOn : tx.today
    return askExtension(tx, id, {newDueOn: addDays(since, 45), words: text})
  }
  if (does === 'seen') return recordFollowUp(tx, id, seen)
  if (does === 'verified' || does === 'not-verified') return verifyFinding(tx, id, {...seen, outcome: does}, evidence)
  return (does === 'close' ? closeFinding : reopenFinding)(tx, id, {words: text, version})
}
