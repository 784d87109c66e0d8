// Prints an approval request: the memorandum with its approval slip and, while the request is open, the document to be
// signed.

import {type Deps, translator} from '#core'
import {notFound} from '#lib'
import {type Note, reconstructAppearance, type Sheet, showTogether, showWithAppearance} from '#services/documents'
import {type Ctx, queryOf, translatorFor, wantsJson} from '#web'
import type {Known} from './decision.page.ts'
import {approvalKinds, currentRound, decisionPath, namesOf} from './decision.ts'
import {type PenHolder, penHolders} from './holders.ts'
import {readMemorandumNumber} from './memorandum-number.ts'
import {letterheadOf, officeNames} from './office-names.ts'
import {printPage} from './print.page.ts'
import {stepsSeenBy} from './remarks.ts'
import {memorandumRequestOf, sinceDecided} from './request-forms.ts'
import {printedWarnings} from './request-warnings.ts'
import {requestSeenBy} from './secret-paper.ts'
import {postOf, signatureLines, withoutName} from './signature.ts'
import {isChangedBySigner} from './signed-original.ts'
import {signedSnapshotOf} from './signed-snapshot.ts'
import {likelySigner} from './signers.ts'

export async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const decision = await memorandumRequestOf(ctx, deps)
  if (!decision.readable) throw notFound()
  const {sheets, outdated, others} = await sheetsOf(ctx, deps, decision)
  const notes = [...outdated, ...(await sinceDecided(ctx, deps, decision))]
  const [memorandum, toSign, ...rest] = sheets
  if (decision.closedOn) {
    const appearance =
      signedSnapshotOf(decision)?.appearance ?? (await reconstructAppearance(deps.db, decision.closedOn))
    return showWithAppearance(ctx, deps, memorandum, appearance, notes)
  }
  // JSON clients get only the memorandum's model, because another sheet's model may contain more data than the sheet
  // displays.
  if (toSign && queryOf(ctx).part === 'document' && !wantsJson(ctx))
    return showTogether(
      ctx,
      deps,
      [{...toSign, model: {...toSign.model, back: decisionPath(decision.id)}}, ...rest],
      notes,
    )
  await showTogether(ctx, deps, sheets, [...notes, ...others])
}

/**
 * Returns the sheets of a request. `outdated` warns the person who prints that the records have changed. `others` are
 * links to the same paper made out for another signer (`?signer=`).
 */
export async function sheetsOf(ctx: Ctx, deps: Deps, decision: Known) {
  const {id, unitId, proposedOn, matter, subjectId, state} = decision
  const frozen = namesOf(decision)
  const now = await officeNames(deps, deps.db, unitId)
  const steps = await stepsSeenBy(deps, ctx.state.caller.ability, decision, translator('th'))
  const kind = (await approvalKinds(deps.modules)).get(matter)
  const signers = new Map<string, PenHolder | undefined>()
  for (const step of state === 'open' ? currentRound(steps) : []) {
    const able = step.state === 'done' ? [] : await penHolders(deps, deps.db, step, deps.clock.today())
    signers.set(step.id, able.find((each) => each.id === queryOf(ctx).signer) ?? likelySigner(able))
  }
  const {warnings, isOutdated} = await printedWarnings(
    deps,
    ctx.state.caller,
    decision,
    signedSnapshotOf(decision)?.warnings,
  )
  const outdated: Note[] = isOutdated
    ? [{text: translatorFor(ctx)('decision.difference.print', {title: decision.title}), href: decisionPath(id)}]
    : []
  const {letter, datedOn} = await readMemorandumNumber(deps, deps.db, decision)
  const model = printPage({
    datedOn,
    isChangedBySigner: await isChangedBySigner(deps.db, kind, decision),
    warnings,
    particulars: (await kind?.particulars?.(deps.db, ctx.state.caller.ability, decision)) ?? [],
    letter: letter ?? (await kind?.memorandumNumber?.(deps.db, subjectId)) ?? null,
    decision: await requestSeenBy(deps, ctx.state.caller.ability, decision),
    steps,
    signers,
    names: frozen?.office && frozen.unit ? {...frozen, office: frozen.office, unit: frozen.unit} : now,
    from: frozen?.letterhead ?? (await letterheadOf(deps, deps.db, unitId, proposedOn)),
    origin: deps.config.publicUrl ?? ctx.origin,
  })
  const memo = {view: 'approvals/paper/print', model: {...model, secrecy: kind?.secrecy ?? null}}
  const sheets: [Sheet, ...Sheet[]] = [memo]
  const last = currentRound(steps).at(-1)
  if (state !== 'open' || !last || !kind?.toSign) return {sheets, outdated, others: []}
  const able = await penHolders(deps, deps.db, last, deps.clock.today())
  const signer = signers.get(last.id)
  const signature = signer
    ? signatureLines(signer.name, last.office, signer.mandate, now)
    : [withoutName, postOf(last.office, now)]
  const clean = await kind.toSign(deps.db, subjectId, signature, ctx.state.caller, deps)
  if (!clean) return {sheets, outdated, others: []}
  memo.model.attached = []
  sheets.push(...[clean].flat())
  const linkFor = ({id: signerId, name}: PenHolder): Note => ({
    text: translatorFor(ctx)('decision.forSigner', {name}),
    href: `${decisionPath(id)}/print?signer=${signerId}`,
  })
  return {sheets, outdated, others: able.filter((each) => each.id !== signer?.id).map(linkFor)}
}
