// The print pages of a Service Link letter and of its reminders.

import {can, type Deps, recordReadAccess} from '#core'
import {notFound} from '#lib'
import {listRecordDecisions} from '#services/approvals'
import {
  type DocumentNote,
  type DocumentTemplate,
  fillRestrictedPassagesInModel,
  loadLastEditionModel,
  redactModelPassages,
  showDocument,
  showIssuedDocument,
  signerNote,
} from '#services/documents'
import {filesOfRecord} from '#services/files'
import {listChangedSourceNotes} from '#services/proposed-texts'
import {type Ctx, parseQueryParams, translatorFor} from '#web'
import type {MatterTable} from '../matter/tables.ts'
import {hasRevealedInformant, loadInformantDetails} from './informant.ts'
import {
  buildReferralSignatureLines,
  buildRewordedReferralModel,
  referralLetterTemplate,
  referralReminderTemplate,
  requireReferralLetterEditor,
} from './letter.paper.ts'
import {referralLetterTexts} from './letter.texts.ts'
import {listReferralEnclosures} from './link.page.ts'
import {listReferralEntries, loadReferralOriginalMatter, referralEntity} from './link.store.ts'
import {
  disclosesInformant,
  isDraftReferral,
  isImportedReferral,
  isReferralSentOrAnswered,
  referralPlaceholderValues,
  referralSubject,
} from './link.ts'
import {requireReferralFromUrl} from './load.ts'
import {hasRedactedReferralWording} from './redaction.ts'
import type {ReferralTable} from './tables.ts'

/**
 * Returns whether an agency user may see the informant, which is allowed only while the agency has the referral. Each
 * view is recorded in the audit trail.
 */
export async function discloseInformantToAgency(
  ctx: Ctx,
  deps: Deps,
  link: ReferralTable,
  origin: MatterTable,
): Promise<boolean> {
  const {caller} = ctx.state
  const isDisclosed =
    can(caller.ability, 'answer', referralSubject, link) &&
    isReferralSentOrAnswered(link) &&
    disclosesInformant(link, origin)
  if (isDisclosed) await recordReadAccess(deps, caller, async (tx) => referralEntity.tell(tx, link, 'viewed'))
  return isDisclosed
}

export async function showReferralLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await requireReferralFromUrl(ctx, deps)
  if (isImportedReferral(link)) throw notFound()
  const isRevealed = await hasRevealedInformant(deps, ctx.state.caller, link)
  const may =
    isRevealed || (await discloseInformantToAgency(ctx, deps, link, await loadReferralOriginalMatter(deps.db, link)))
  const t = translatorFor(ctx)
  const toPrint = (await listReferralEnclosures(deps, link, t)).map(({name, href}) => ({
    text: t('link.printFile', {name}),
    href,
  }))
  const since: DocumentNote[] = link.state === 'ended' ? [{text: t('link.notice.ended'), href: null}] : toPrint
  const informant = may ? await loadInformantDetails(deps, link) : {}
  since.push(...(await restrictedScanNotes(ctx, deps, link)))
  if (isDraftReferral(link) && (await buildReferralSignatureLines(deps, deps.db, link)).lacksDelegation)
    since.push(signerNote(t, {key: 'link.noDelegation'}))
  since.push(...(await listChangedSourceNotes(ctx, deps, referralLetterTexts, [link])))
  const fill = {...informant, ...referralPlaceholderValues(link)}
  await showArchivedOrRedacted(ctx, deps, link, {template: referralLetterTemplate, id: link.id, fill, since})
}

/**
 * Builds a note that explains to the centre's staff how to get access to a restricted scan on the letter's approval
 * request.
 */
async function restrictedScanNotes(ctx: Ctx, deps: Deps, link: ReferralTable): Promise<DocumentNote[]> {
  const {caller} = ctx.state
  if (!can(caller.ability, 'edit', referralSubject, link)) return []
  const [request] = await listRecordDecisions(deps.db, referralSubject, link.id)
  if (!request || (await filesOfRecord(deps.db, 'Decision', request.id)).length === 0) return []
  const {scanRefusal} = await requireReferralLetterEditor(deps, deps.db, caller, link.id)
  return scanRefusal ? [{text: translatorFor(ctx)(scanRefusal), href: null}] : []
}

export async function showReferralReminder(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await requireReferralFromUrl(ctx, deps)
  const fill = referralPlaceholderValues(link)
  if (
    ctx.params.nth === 'next' &&
    link.state === 'sent' &&
    can(ctx.state.caller.ability, 'edit', referralSubject, link)
  )
    return showIssuedDocument(ctx, deps, referralReminderTemplate, link.id, {fill})
  const entries = await listReferralEntries(deps.db, [link.id])
  const reminder = entries.find(({kind, nth}) => kind === 'reminder' && String(nth) === ctx.params.nth)
  if (!reminder) throw notFound()
  const t = translatorFor(ctx)
  const since: DocumentNote[] = reminder.letter === null ? [{text: t('link.unnumbered'), href: null}] : []
  if (can(ctx.state.caller.ability, 'edit', referralSubject, link)) {
    if (parseQueryParams(ctx).number === 'blank') {
      // The head may have been changed since, for the next reminder.
      const archived = (await hasRedactedReferralWording(deps.db, link.id))
        ? null
        : await loadLastEditionModel<{to: string; letterChanges?: object[]}>(
            deps.db,
            referralReminderTemplate.name,
            reminder.id,
          )
      const blank = {
        ...(await buildRewordedReferralModel(deps, referralReminderTemplate, reminder.id)),
        ...(archived && {to: archived.to, letterChanges: archived.letterChanges ?? []}),
        letter: null,
        date: null,
      }
      return showDocument(ctx, deps, referralReminderTemplate.view, fillRestrictedPassagesInModel(blank, fill))
    }
    since.push({text: t('link.printWithoutNumber'), href: `${ctx.path}?number=blank`})
  }
  await showArchivedOrRedacted(ctx, deps, link, {template: referralReminderTemplate, id: reminder.id, fill, since})
}

type PrintRequest = {template: DocumentTemplate; id: string; fill: Record<string, string>; since: DocumentNote[]}

/** Shows a letter's archived copy. If the wording has since been redacted, the letter is rendered again instead. */
async function showArchivedOrRedacted(
  ctx: Ctx,
  deps: Deps,
  link: ReferralTable,
  {template, id, fill, since}: PrintRequest,
) {
  const may = () => false
  if (!link.sentOn || parseQueryParams(ctx).as === 'scan' || !(await hasRedactedReferralWording(deps.db, link.id)))
    return showIssuedDocument(ctx, deps, template, id, {may, fill, since})
  const model = redactModelPassages(
    fillRestrictedPassagesInModel(await buildRewordedReferralModel(deps, template, id), fill),
    may,
  )
  await showDocument(ctx, deps, template.view, model, [
    ...since,
    {text: translatorFor(ctx)('link.redrawn'), href: null},
  ])
}
