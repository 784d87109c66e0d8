// The print pages of a Service Link letter and of its reminders.
import {can, type Deps, recordSeen} from '#core'
import {notFound} from '#lib'
import {decisionsOf} from '#services/approvals'
import {
  type DocumentTemplate,
  filledIn,
  modelReadBy,
  type Note,
  showDocument,
  showIssued,
  signerNote,
} from '#services/documents'
import {filesOfRecord} from '#services/files'
import {type Ctx, queryOf, translatorFor} from '#web'
import type {MatterTable} from '../matter/tables.ts'
import {hasHiddenWording} from './hidden.ts'
import {hasRevealedInformant, informantFill} from './informant.ts'
import {drawReworded, letterForm, linkSignature, reminderForm, requireLinkAuthor} from './letter.paper.ts'
import {enclosedFiles} from './link.page.ts'
import {entriesOf, links, originOf} from './link.store.ts'
import {isDraft, isEarlierLetter, isWithAgency, letterFill, linkSubject, namesInformant} from './link.ts'
import {openLink} from './opened.ts'
import type {LinkTable} from './tables.ts'

/**
 * Returns whether an agency user may see the informant, which is allowed only while the agency has the referral. Each
 * view is recorded in the audit trail.
 */
export async function tellsAgency(ctx: Ctx, deps: Deps, link: LinkTable, origin: MatterTable): Promise<boolean> {
  const {caller} = ctx.state
  if (caller.actor.token) return false
  const tells = can(caller.ability, 'answer', linkSubject, link) && isWithAgency(link) && namesInformant(link, origin)
  if (tells) await recordSeen(deps, caller, async (tx) => links.tell(tx, link, 'viewed'))
  return tells
}

export async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await openLink(ctx, deps)
  if (isEarlierLetter(link)) throw notFound()
  const isRevealed = await hasRevealedInformant(deps, ctx.state.caller, link)
  const may = isRevealed || (await tellsAgency(ctx, deps, link, await originOf(deps.db, link)))
  const t = translatorFor(ctx)
  const toPrint = (await enclosedFiles(deps, link, t)).map(({name, href}) => ({
    text: t('link.printFile', {name}),
    href,
  }))
  const since: Note[] = link.state === 'ended' ? [{text: t('link.notice.ended'), href: null}] : toPrint
  const informant = may ? await informantFill(deps, link) : {}
  since.push(...(await closedScanNotes(ctx, deps, link)))
  if (isDraft(link) && (await linkSignature(deps, deps.db, link)).lacksDelegation)
    since.push(signerNote(t, {key: 'link.noDelegation'}))
  const fill = {...informant, ...letterFill(link)}
  await showUnlessHidden(ctx, deps, link, {template: letterForm, id: link.id, fill, since})
}

/**
 * Builds a note that explains to the centre's staff how to get access to a restricted scan on the letter's approval
 * request.
 */
async function closedScanNotes(ctx: Ctx, deps: Deps, link: LinkTable): Promise<Note[]> {
  const {caller} = ctx.state
  if (caller.actor.token || !can(caller.ability, 'edit', linkSubject, link)) return []
  const [request] = await decisionsOf(deps.db, linkSubject, link.id)
  if (!request || (await filesOfRecord(deps.db, 'Decision', request.id)).length === 0) return []
  const {scanRefusal} = await requireLinkAuthor(deps, deps.db, caller, link.id)
  return scanRefusal ? [{text: translatorFor(ctx)(scanRefusal), href: null}] : []
}

export async function showReminder(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await openLink(ctx, deps)
  const fill = letterFill(link)
  if (ctx.params.nth === 'next' && link.state === 'sent' && can(ctx.state.caller.ability, 'edit', linkSubject, link))
    return showIssued(ctx, deps, reminderForm, link.id, {fill})
  const entries = await entriesOf(deps.db, [link.id])
  const reminder = entries.find(({kind, nth}) => kind === 'reminder' && String(nth) === ctx.params.nth)
  if (!reminder) throw notFound()
  const t = translatorFor(ctx)
  const since: Note[] = reminder.letter === null ? [{text: t('link.unnumbered'), href: null}] : []
  if (can(ctx.state.caller.ability, 'edit', linkSubject, link)) {
    if (queryOf(ctx).number === 'blank') {
      const blank = {...(await drawReworded(deps, reminderForm, reminder.id)), letter: null, date: null}
      return showDocument(ctx, deps, reminderForm.view, filledIn(blank, fill))
    }
    since.push({text: t('link.printWithoutNumber'), href: `${ctx.path}?number=blank`})
  }
  await showUnlessHidden(ctx, deps, link, {template: reminderForm, id: reminder.id, fill, since})
}

type Shown = {template: DocumentTemplate; id: string; fill: Record<string, string>; since: Note[]}

/** Shows a letter's archived copy. If the wording has since been redacted, the letter is rendered again instead. */
async function showUnlessHidden(ctx: Ctx, deps: Deps, link: LinkTable, {template, id, fill, since}: Shown) {
  const may = () => false
  if (!link.sentOn || queryOf(ctx).as === 'scan' || !(await hasHiddenWording(deps.db, link.id)))
    return showIssued(ctx, deps, template, id, {may, fill, since})
  const model = modelReadBy(filledIn(await drawReworded(deps, template, id), fill), may)
  await showDocument(ctx, deps, template.view, model, [
    ...since,
    {text: translatorFor(ctx)('link.redrawn'), href: null},
  ])
}
