// The follow-up of an example engagement's findings.

import type {Tx} from '#core'
import {askExtension, reportProgress} from '#modules/audit/follow-up/auditee/progress.actions.ts'
import {findings} from '#modules/audit/follow-up/finding/finding.store.ts'
import {
  closeFinding,
  recordFollowUp,
  reopenFinding,
  verifyFinding,
} from '#modules/audit/follow-up/finding/follow-up/follow-up.actions.ts'
import type {FindingTable} from '#modules/audit/follow-up/finding/tables.ts'
import {addDays} from '#thai'
import type {Telling} from './engagement-deeds.ts'
import {draftAt} from './engagement-drafts.ts'
import type {FindingStep} from './engagement-story.ts'
import {textFile} from './text-file.ts'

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
  const evidence = [textFile('หลักฐานการแก้ไข.txt', text)]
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
