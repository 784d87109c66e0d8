// Builds the parts of a docket's page that show the recorded steps and link to the steps available now.

import type {Actor, Reader, Translate} from '#core'
import {readJson} from '#lib'
import {decisionPath} from '#services/approvals'
import type {ShownFile} from '#services/files'
import type {SignerNotes} from '#services/from-paper'
import type {Day} from '#thai'
import {mayAmend} from '../correction/amendment.ts'
import {mayCorrect, mayWithdraw} from '../correction/correction.ts'
import type {StepLink} from '../docket/docket.page.ts'
import {newStepPath, stepPath, withParam} from '../docket/docket.ts'
import type {Dossier, StepSummary} from '../docket/dossier.ts'
import type {Opened} from '../docket/lock.ts'
import type {StepTable} from '../docket/tables.ts'
import {kindOf, kinds} from '../kinds.ts'
import {amendmentNotes, describeSummary, paperSigner} from './paper.ts'
import {mayNumber, openOn, whenOf} from './step.actions.ts'
import {wordingLinks} from './step-author.ts'

/** Returns a step's label, followed by the accused's name if the docket has several accused. */
export function stepName({accused}: Pick<Dossier, 'accused'>, kind: string, accusedId: string | null, t: Translate) {
  const who = accused.length > 1 ? accused.find(({id}) => id === accusedId) : undefined
  return who ? `${t(`docket.step.${kind}`)} (${who.name})` : t(`docket.step.${kind}`)
}

export const stepLinksIn = (opened: Opened, today: Day, t: Translate): StepLink[] =>
  kinds
    .filter(({by, amends}) => by !== null && !amends && opened.allowed[by])
    .flatMap((kind) =>
      (kind.about === 'docket' ? [null] : opened.accused).flatMap((who) => {
        const when = whenOf(kind, {...opened, who, today})
        if (!when && !openOn(kind, {...opened, who, today}, true)) return []
        const accusedId = who?.id ?? null
        // While a step about an accused awaits the governor's signature, no other signed step about that accused is
        // marked as next.
        const waits = kind.signed && who !== null && opened.proposed.some((step) => step.accusedId === accusedId)
        const href = newStepPath(opened.docket.id, kind.kind, accusedId)
        return {
          kind: kind.kind,
          accusedId,
          label: stepName(opened, kind.kind, accusedId, t),
          href:
            kind.signed && (!when || kind.isOnlyFromPaper?.({...opened, who, today}))
              ? withParam(href, 'paper=1')
              : href,
          next: when === 'next' && !waits,
        }
      }),
    )

function shownStep(opened: Opened, row: StepTable, files: ShownFile[], noteOn: SignerNotes, t: Translate) {
  const {id, kind, state, accusedId, onDay, letter, words: text, withdrawnReason} = row
  const {docket, allowed} = opened
  const path = stepPath(docket.id, id)
  const mayTake = allowed[kindOf(kind)?.by ?? 'edit']
  const again = withParam(newStepPath(docket.id, kind, accusedId), `from=${id}`)
  const numbering = allowed.edit && mayNumber(row) ? `${path}/number` : null
  const amendmentPath = (by: string) =>
    allowed.edit && state === 'done' && mayAmend(by, kindOf(kind)) && !opened.proposed.some((step) => step.kind === by)
      ? withParam(newStepPath(docket.id, by), `step=${id}`)
      : null
  const signer = paperSigner(row)
  return {
    id,
    kind,
    accusedId,
    state,
    what: stepName(opened, kind, accusedId, t),
    undone: state === 'done' || state === 'proposed' ? null : t(`docket.stepState.${state}`),
    amendments: amendmentNotes(opened.steps, id, t),
    onDay,
    letter,
    words: text,
    withdrawnReason,
    by: row.recordedByName,
    fromPaper: signer === null ? null : {signer, recordedAt: row.recordedAt, note: noteOn(signer, onDay)},
    facts: describeSummary(readJson<StepSummary>(row.said), t).map((fact) => ({...fact, href: null, note: null})),
    files,
    paper: row.paper === null ? null : `${path}/paper`,
    decision: state === 'proposed' && allowed.edit && row.decisionId ? decisionPath(row.decisionId) : null,
    number: letter === null ? numbering : null,
    renumber: letter === null || mayCorrect(row) ? null : numbering,
    correct: mayTake && mayCorrect(row) ? `${path}/correction` : null,
    withdraw: mayTake && mayWithdraw(row) ? `${path}/withdrawal` : null,
    amend: amendmentPath('amended'),
    revoke: amendmentPath('revoked'),
    again: state === 'returned' && mayTake && !isRenewed(opened, row) ? again : null,
  }
}

const isRenewed = ({steps, proposed}: Dossier, {id, kind, accusedId}: StepTable) =>
  [...steps, ...proposed].some((step) => step.kind === kind && step.accusedId === accusedId && step.id > id)

/**
 * Builds the view models of a docket's steps, newest first, with the superseded versions of corrected steps last. Steps
 * that await a signature are returned separately.
 */
export async function shownSteps(
  {db, actor}: {db: Reader; actor: Actor},
  opened: Opened,
  rows: readonly StepTable[],
  files: Map<string, ShownFile[]>,
  noteOn: SignerNotes,
  t: Translate,
) {
  const sorted = rows
    .toReversed()
    .sort((one, other) => Number(one.state === 'corrected') - Number(other.state === 'corrected'))
  const shown = await Promise.all(
    sorted.map(async (row) => ({
      ...shownStep(opened, row, files.get(row.id) ?? [], noteOn, t),
      reword: await wordingLinks(db, actor, opened, row),
    })),
  )
  return {
    steps: shown.filter(({state}) => state !== 'proposed'),
    waiting: shown.filter(({state}) => state === 'proposed'),
  }
}

/** Links each available step that was returned by an approver to a form prefilled with the earlier input. */
export function withReturned(links: readonly StepLink[], steps: Awaited<ReturnType<typeof shownSteps>>['steps']) {
  const backOf = ({kind, accusedId}: StepLink) =>
    steps.find((step) => step.again && step.kind === kind && step.accusedId === accusedId)
  return {
    ways: links.map((link) => ({...link, href: backOf(link)?.again ?? link.href})),
    returned: links.flatMap((link) => backOf(link) ?? []),
  }
}
