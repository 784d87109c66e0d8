import {type Deps, transact} from '#core'
import {forbidden} from '#lib'
import {uploadsOf} from '#services/files'
import {formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  done,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {matterPath} from '../matter/matter.ts'
import {linkClock} from './clock.ts'
import {enterAct} from './entry.actions.ts'
import {actNames, acts, entryInput, isOnPaper, mayEnter, mostEntered} from './entry.ts'
import {agenciesOf, bodyFields} from './letter.ts'
import {entriesOf, originOf} from './link.store.ts'
import {linkPath} from './link.ts'
import {linkCrumbs, openLink, versionOf} from './opened.ts'
import type {ActName, LinkTable} from './tables.ts'

export function entryRoutes(router: Routes, deps: Deps): void {
  for (const name of actNames)
    formRoute(router, {
      path: `${linkPath(':id')}/${name}`,
      show: (ctx, formState) => showForm(ctx, deps, name, formState),
      submit: (ctx) => submit(ctx, deps, name),
    })
}

async function linkFor(ctx: Ctx, deps: Deps, name: ActName): Promise<LinkTable> {
  const link = await openLink(ctx, deps)
  if (!mayEnter(ctx.state.caller.ability, acts[name], link)) throw forbidden()
  return link
}

async function fieldsOf({db, clock}: Deps, name: ActName, link: LinkTable, onPaper: boolean) {
  const {by, words: text} = acts[name]
  const fields: FieldDefinition[] = []
  if (name === 'receipt') fields.push({name: 'onDay', kind: 'date', label: 'link.field.receivedOn'})
  else if (onPaper) fields.push({name: 'onDay', kind: 'date', label: 'link.form.paperOn'})
  if (text) {
    const optional = text === 'optional'
    fields.push({name: 'words', kind: 'textarea', label: `link.act.${name}.words`, max: mostEntered, optional})
  }
  if (name === 'not-ours') {
    const others = (await agenciesOf(db, link.unitId, clock.today())).filter(({id}) => id !== link.agencyId)
    fields.push(...bodyFields(others, 'link.act.not-ours').map((field) => ({...field, optional: true})))
  }
  if (name === 'more') fields.push({name: 'dueOn', kind: 'date', label: 'link.field.dueOn'})
  if (by === 'answer' && (text || onPaper))
    fields.push({name: 'files', kind: 'file', label: 'link.form.files', multiple: true, optional: true})
  return fields
}

async function showForm(ctx: Ctx, deps: Deps, name: ActName, formState: FormState): Promise<void> {
  const link = await linkFor(ctx, deps, name)
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const back = linkPath(link.id)
  if (formState.values === null && !acts[name].when(link, await originOf(deps.db, link)))
    return done(ctx, back, {key: 'link.problem.notNow'})
  const onPaper = isOnPaper(ctx.state.caller.ability, acts[name], link)
  const label = t(`link.act.${name}.${onPaper ? 'paper' : 'label'}`)
  const lead = onPaper ? t('link.form.paperLead', {agency: link.agencyName}) : t(`link.act.${name}.lead`)
  const isCheck = name === 'accepted' || name === 'more'
  const answer = isCheck ? (await entriesOf(deps.db, [link.id])).find(({kind}) => kind === 'answer') : undefined
  const checked = answer ? ` · ${t('link.form.answered', {agency: link.agencyName, words: answer.words ?? ''})}` : ''
  const place = {
    title: label,
    above: linkCrumbs(link, t),
    lead: `${link.title} · ${lead}${checked}`,
    verb: label,
    action: ctx.path,
    back,
    version: link.version,
  }
  const dueOn = (await linkClock(deps, deps.db)).dueAfter(today)
  const days = {onDay: formatDay(today, 'th', 'numeric'), dueOn: formatDay(dueOn, 'th', 'numeric')}
  const page = formPage(place, await fieldsOf(deps, name, link, onPaper), formState, t, formState.values ? {} : days)
  show(ctx, deps, 'form', page, formState.status)
}

async function submit(ctx: Ctx, deps: Deps, name: ActName): Promise<Done> {
  const {id, matterId} = await linkFor(ctx, deps, name)
  const {body, uploads} = ctx.state
  const isEmpty = acts[name].words === 'required' && !body.words
  const after: Partial<Record<ActName, string>> = {
    accepted: matterPath(matterId),
    revealed: `${linkPath(id)}/print`,
  }
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const missing = isEmpty && !entryInput.safeParse({...body}).success
    const input = readForm(entryInput, body, missing ? [{field: 'words', message: {key: 'form.required'}}] : [])
    await enterAct(tx, deps, {id, name, version: versionOf(ctx)}, input, uploadsOf(uploads))
    return after[name] ?? linkPath(id)
  })
  return name === 'revealed' ? {location} : {location, flash: {key: `link.act.${name}.said`}}
}
