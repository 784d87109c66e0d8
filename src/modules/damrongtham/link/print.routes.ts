// The print pages of a Service Link letter and of its reminders.
import {can, type Deps, recordSeen} from '#core'
import {notFound} from '#lib'
import {
  type DocumentTemplate,
  filledIn,
  modelReadBy,
  type Note,
  showDocument,
  showIssued,
  signerNote,
} from '#services/documents'
import {type Ctx, queryOf, translatorFor} from '#web'
import {petitionerOf} from '../matter/matter.store.ts'
import {identityOf} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {hasHiddenWording} from './hidden.ts'
import {drawReworded, informantParts, letterForm, linkSignature, reminderForm} from './letter.paper.ts'
import {enclosedFiles} from './link.page.ts'
import {entriesOf, links, originOf} from './link.store.ts'
import {isDraft, isEarlierLetter, isWithAgency, letterFill, linkSubject, namesInformant} from './link.ts'
import {openLink} from './opened.ts'
import type {LinkTable} from './tables.ts'

/** The agency learns who the informant is for as long as it has the matter, and each look is recorded. */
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
  const {ability, actor} = ctx.state.caller
  const [origin, entries] = await Promise.all([originOf(deps.db, link), entriesOf(deps.db, [link.id])])
  const isRevealed =
    !actor.token &&
    can(ability, 'edit', linkSubject, link) &&
    namesInformant(link, origin) &&
    entries.some((it) => it.kind === 'revealed' && it.accountId === actor.accountId && it.onDay === deps.clock.today())
  const may = isRevealed || (await tellsAgency(ctx, deps, link, origin))
  const t = translatorFor(ctx)
  const toPrint = (await enclosedFiles(deps, link, t)).map(({name, href}) => ({
    text: t('link.printFile', {name}),
    href,
  }))
  const since: Note[] = link.state === 'ended' ? [{text: t('link.notice.ended'), href: null}] : toPrint
  const identity = may ? identityOf(deps.keys, await petitionerOf(deps.db, origin.id)) : null
  const informant = Object.fromEntries(identity ? informantParts.map((at) => [at, identity[at] ?? '-']) : [])
  if (isDraft(link) && (await linkSignature(deps, deps.db, link)).lacksDelegation)
    since.push(signerNote(t, {key: 'link.noDelegation'}))
  const fill = {...informant, ...letterFill(link)}
  await showUnlessHidden(ctx, deps, link, {template: letterForm, id: link.id, fill, since})
}

export async function showReminder(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await openLink(ctx, deps)
  const fill = letterFill(link)
  if (ctx.params.nth === 'next' && link.state === 'sent' && can(ctx.state.caller.ability, 'edit', linkSubject, link))
    return showIssued(ctx, deps, reminderForm, link.id, {fill})
  const entries = await entriesOf(deps.db, [link.id])
  const reminder = entries.find(({kind, nth}) => kind === 'reminder' && String(nth) === ctx.params.nth)
  if (!reminder) throw notFound()
  const since = reminder.letter === null ? [{text: translatorFor(ctx)('link.unnumbered'), href: null}] : []
  await showUnlessHidden(ctx, deps, link, {template: reminderForm, id: reminder.id, fill, since})
}

type Shown = {template: DocumentTemplate; id: string; fill: Record<string, string>; since: Note[]}

/** Shows the archived copy, unless its wording has text that was hidden since. */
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
