// The print pages of a Service Link letter and of its reminders.
import {can, type Deps, recordReadAccess} from '#core'
import {notFound} from '#lib'
import {listRecordDecisions} from '#services/approvals'
import {
  type DocumentNote,
  type DocumentTemplate,
  fillModelPassages,
  redactModelPassages,
  showDocument,
  showIssuedDocument,
  signerNote,
} from '#services/documents'
import {filesOfRecord} from '#services/files'
import {type Ctx, parseQueryParams, translatorFor} from '#web'
import type {MatterTable} from '../matter/tables.ts'
import {hasRevealedInformant, loadInformantDetails} from './informant.ts'
import {
  buildRewordedLinkModel,
  linkLetterTemplate,
  linkReminderTemplate,
  linkSignature,
  requireLinkAuthor,
} from './letter.paper.ts'
import {listLinkEnclosures} from './link.page.ts'
import {listLinkEntries, loadOriginMatter, serviceLinks} from './link.store.ts'
import {
  disclosesInformant,
  isDraftLink,
  isImportedLink,
  isLinkWithAgency,
  linkPlaceholderValues,
  linkSubject,
} from './link.ts'
import {requireServiceLink} from './load.ts'
import {hasRedactedLinkWording} from './redaction.ts'
import type {LinkTable} from './tables.ts'

/**
 * Returns whether an agency user may see the informant, which is allowed only while the agency has the referral. Each
 * view is recorded in the audit trail.
 */
export async function discloseInformantToAgency(
  ctx: Ctx,
  deps: Deps,
  link: LinkTable,
  origin: MatterTable,
): Promise<boolean> {
  const {caller} = ctx.state
  if (caller.actor.token) return false
  const isDisclosed =
    can(caller.ability, 'answer', linkSubject, link) && isLinkWithAgency(link) && disclosesInformant(link, origin)
  if (isDisclosed) await recordReadAccess(deps, caller, async (tx) => serviceLinks.tell(tx, link, 'viewed'))
  return isDisclosed
}

export async function showLinkLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await requireServiceLink(ctx, deps)
  if (isImportedLink(link)) throw notFound()
  const isRevealed = await hasRevealedInformant(deps, ctx.state.caller, link)
  const may = isRevealed || (await discloseInformantToAgency(ctx, deps, link, await loadOriginMatter(deps.db, link)))
  const t = translatorFor(ctx)
  const toPrint = (await listLinkEnclosures(deps, link, t)).map(({name, href}) => ({
    text: t('link.printFile', {name}),
    href,
  }))
  const since: DocumentNote[] = link.state === 'ended' ? [{text: t('link.notice.ended'), href: null}] : toPrint
  const informant = may ? await loadInformantDetails(deps, link) : {}
  since.push(...(await restrictedScanNotes(ctx, deps, link)))
  if (isDraftLink(link) && (await linkSignature(deps, deps.db, link)).lacksDelegation)
    since.push(signerNote(t, {key: 'link.noDelegation'}))
  const fill = {...informant, ...linkPlaceholderValues(link)}
  await showArchivedOrRedacted(ctx, deps, link, {template: linkLetterTemplate, id: link.id, fill, since})
}

/**
 * Builds a note that explains to the centre's staff how to get access to a restricted scan on the letter's approval
 * request.
 */
async function restrictedScanNotes(ctx: Ctx, deps: Deps, link: LinkTable): Promise<DocumentNote[]> {
  const {caller} = ctx.state
  if (caller.actor.token || !can(caller.ability, 'edit', linkSubject, link)) return []
  const [request] = await listRecordDecisions(deps.db, linkSubject, link.id)
  if (!request || (await filesOfRecord(deps.db, 'Decision', request.id)).length === 0) return []
  const {scanRefusal} = await requireLinkAuthor(deps, deps.db, caller, link.id)
  return scanRefusal ? [{text: translatorFor(ctx)(scanRefusal), href: null}] : []
}

export async function showLinkReminder(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await requireServiceLink(ctx, deps)
  const fill = linkPlaceholderValues(link)
  if (ctx.params.nth === 'next' && link.state === 'sent' && can(ctx.state.caller.ability, 'edit', linkSubject, link))
    return showIssuedDocument(ctx, deps, linkReminderTemplate, link.id, {fill})
  const entries = await listLinkEntries(deps.db, [link.id])
  const reminder = entries.find(({kind, nth}) => kind === 'reminder' && String(nth) === ctx.params.nth)
  if (!reminder) throw notFound()
  const t = translatorFor(ctx)
  const since: DocumentNote[] = reminder.letter === null ? [{text: t('link.unnumbered'), href: null}] : []
  if (can(ctx.state.caller.ability, 'edit', linkSubject, link)) {
    if (parseQueryParams(ctx).number === 'blank') {
      const blank = {
        ...(await buildRewordedLinkModel(deps, linkReminderTemplate, reminder.id)),
        letter: null,
        date: null,
      }
      return showDocument(ctx, deps, linkReminderTemplate.view, fillModelPassages(blank, fill))
    }
    since.push({text: t('link.printWithoutNumber'), href: `${ctx.path}?number=blank`})
  }
  await showArchivedOrRedacted(ctx, deps, link, {template: linkReminderTemplate, id: reminder.id, fill, since})
}

type PrintRequest = {template: DocumentTemplate; id: string; fill: Record<string, string>; since: DocumentNote[]}

/** Shows a letter's archived copy. If the wording has since been redacted, the letter is rendered again instead. */
async function showArchivedOrRedacted(
  ctx: Ctx,
  deps: Deps,
  link: LinkTable,
  {template, id, fill, since}: PrintRequest,
) {
  const may = () => false
  if (!link.sentOn || parseQueryParams(ctx).as === 'scan' || !(await hasRedactedLinkWording(deps.db, link.id)))
    return showIssuedDocument(ctx, deps, template, id, {may, fill, since})
  const model = redactModelPassages(fillModelPassages(await buildRewordedLinkModel(deps, template, id), fill), may)
  await showDocument(ctx, deps, template.view, model, [
    ...since,
    {text: translatorFor(ctx)('link.redrawn'), href: null},
  ])
}
