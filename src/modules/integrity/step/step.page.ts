// Builds the parts of a docket's page that show the recorded steps and link to the steps available now.

import type {Actor, Reader, Translate} from '#core'
import {readJson} from '#lib'
import {decisionPath} from '#services/approvals'
import type {FileView} from '#services/files'
import type {SignerNotes} from '#services/signatures'
import type {Day} from '#thai'
import {canAmendStepKind} from '../correction/amendment.ts'
import {canCorrectDocketStep, canWithdrawDocketStep} from '../correction/correction.ts'
import type {StepLink} from '../docket/docket.page.ts'
import {appendQueryParam, docketStepPath, newStepPath} from '../docket/docket.ts'
import type {Dossier, StepSummary} from '../docket/dossier.ts'
import type {AuthorisedDossier} from '../docket/lock.ts'
import type {DocketStepTable, DocketStepWithSigner} from '../docket/tables.ts'
import {docketStepKinds, findDocketStepKind} from '../kinds.ts'
import {buildAmendmentNotices, translateStepSummary} from './paper.ts'
import {canEditStepDocumentNumber, findStepAvailableDate, getStepAvailability} from './step.actions.ts'
import {buildStepDocumentEditLinks} from './step-author.ts'

/** Returns a step's label, followed by the accused's name if the docket has several accused. */
export function formatStepName(
  {accused}: Pick<Dossier, 'accused'>,
  kind: string,
  accusedId: string | null,
  t: Translate,
) {
  const who = accused.length > 1 ? accused.find(({id}) => id === accusedId) : undefined
  return who ? `${t(`docket.step.${kind}`)} (${who.name})` : t(`docket.step.${kind}`)
}

export const listAvailableStepLinks = (opened: AuthorisedDossier, today: Day, t: Translate): StepLink[] =>
  docketStepKinds
    .filter(({by, amends}) => by !== null && !amends && opened.allowed[by])
    .flatMap((kind) =>
      (kind.about === 'docket' ? [null] : opened.accused).flatMap((who) => {
        const when = getStepAvailability(kind, {...opened, who, today})
        if (!when && !findStepAvailableDate(kind, {...opened, who, today}, true)) return []
        const accusedId = who?.id ?? null
        // If a step for this accused person already awaits the governor's signature, do not suggest another step that
        // needs a signature as their next action.
        const waits = kind.signed && who !== null && opened.proposed.some((step) => step.accusedId === accusedId)
        const href = newStepPath(opened.docket.id, kind.kind, accusedId)
        return {
          kind: kind.kind,
          accusedId,
          label: formatStepName(opened, kind.kind, accusedId, t),
          href:
            kind.signed && (!when || kind.isOnlyFromPaper?.({...opened, who, today}))
              ? appendQueryParam(href, 'paper=1')
              : href,
          next: when === 'next' && !waits,
        }
      }),
    )

function buildStepView(
  opened: AuthorisedDossier,
  row: DocketStepWithSigner,
  files: FileView[],
  noteOn: SignerNotes,
  t: Translate,
) {
  const {id, kind, state, accusedId, onDay, letter, words: text, withdrawnReason} = row
  const {docket, allowed} = opened
  const path = docketStepPath(docket.id, id)
  const mayTake = allowed[findDocketStepKind(kind)?.by ?? 'edit']
  const again = appendQueryParam(newStepPath(docket.id, kind, accusedId), `from=${id}`)
  const numbering = allowed.edit && canEditStepDocumentNumber(row) ? `${path}/number` : null
  const amendmentPath = (by: string) =>
    allowed.edit &&
    state === 'done' &&
    canAmendStepKind(by, findDocketStepKind(kind)) &&
    !opened.proposed.some((step) => step.kind === by)
      ? appendQueryParam(newStepPath(docket.id, by), `step=${id}`)
      : null
  const signer = row.decisionId === null ? row.signer : null
  return {
    id,
    kind,
    accusedId,
    state,
    what: formatStepName(opened, kind, accusedId, t),
    undone: state === 'done' || state === 'proposed' ? null : t(`docket.stepState.${state}`),
    amendments: buildAmendmentNotices(opened.steps, id, t),
    onDay,
    letter,
    words: text,
    withdrawnReason,
    by: row.recordedByName,
    fromPaper: signer === null ? null : {signer, recordedAt: row.recordedAt, note: noteOn(signer, onDay)},
    facts: translateStepSummary(readJson<StepSummary>(row.said), t).map((fact) => ({...fact, href: null, note: null})),
    files,
    paper: row.paper === null ? null : `${path}/paper`,
    decision: state === 'proposed' && allowed.edit && row.decisionId ? decisionPath(row.decisionId) : null,
    number: letter === null ? numbering : null,
    renumber: letter === null || canCorrectDocketStep(row) ? null : numbering,
    correct: mayTake && canCorrectDocketStep(row) ? `${path}/correction` : null,
    withdraw: mayTake && canWithdrawDocketStep(row) ? `${path}/withdrawal` : null,
    amend: amendmentPath('amended'),
    revoke: amendmentPath('revoked'),
    again: state === 'returned' && mayTake && !isResubmitted(opened, row) ? again : null,
  }
}

const isResubmitted = ({steps, proposed}: Dossier, {id, kind, accusedId}: DocketStepTable) =>
  [...steps, ...proposed].some((step) => step.kind === kind && step.accusedId === accusedId && step.id > id)

/**
 * Builds the view models of a docket's steps, newest first, with the superseded versions of corrected steps last. Steps
 * that await a signature are returned separately.
 */
export async function buildStepViews(
  {db, actor}: {db: Reader; actor: Actor},
  opened: AuthorisedDossier,
  rows: readonly DocketStepWithSigner[],
  files: Map<string, FileView[]>,
  noteOn: SignerNotes,
  t: Translate,
) {
  const sorted = rows
    .toReversed()
    .sort((one, other) => Number(one.state === 'corrected') - Number(other.state === 'corrected'))
  const shown = await Promise.all(
    sorted.map(async (row) => ({
      ...buildStepView(opened, row, files.get(row.id) ?? [], noteOn, t),
      reword: await buildStepDocumentEditLinks(db, actor, opened, row),
    })),
  )
  return {
    steps: shown.filter(({state}) => state !== 'proposed'),
    waiting: shown.filter(({state}) => state === 'proposed'),
  }
}

/** Links each available step that was returned by an approver to a form prefilled with the earlier input. */
export function addResubmissionLinks(
  links: readonly StepLink[],
  steps: Awaited<ReturnType<typeof buildStepViews>>['steps'],
) {
  const backOf = ({kind, accusedId}: StepLink) =>
    steps.find((step) => step.again && step.kind === kind && step.accusedId === accusedId)
  return {
    ways: links.map((link) => ({...link, href: backOf(link)?.again ?? link.href})),
    returned: links.flatMap((link) => backOf(link) ?? []),
  }
}
