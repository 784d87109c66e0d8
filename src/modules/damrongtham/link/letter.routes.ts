// One form for a new letter, for its correction, and for sending on what came back.

import {can, type Deps, type Tx, transact} from '#core'
import {
  type Crumb,
  type Ctx,
  callerOf,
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
import {placeOf} from '../matter/matter.page.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import type {MatterTable} from '../matter/tables.ts'
import {correctLetter, examine, passOn, proposeLetter} from './letter.actions.ts'
import {agenciesOf, bodyFields, type Letter, letterInput, maxTextLength, soFars} from './letter.ts'
import {entriesOf, linksOf, originOf} from './link.store.ts'
import {isDraft, isSendable, linkPath, linkSubject, mayBeNamed, newLinkPath} from './link.ts'
import {linkCrumbs, openLink, versionOf} from './opened.ts'
import {signingOf} from './signer.ts'
import type {EntryTable, LinkTable} from './tables.ts'

type Occasion = {
  name: 'new' | 'correct' | 'on'
  origin: MatterTable
  link?: LinkTable
  isPossible: boolean
  above: Crumb[]
  back: string
  values: Record<string, string | null | undefined>
  write(tx: Tx, letter: Letter): Promise<string>
}

export function letterRoutes(router: Routes, deps: Deps): void {
  const route = (path: string, of: (ctx: Ctx, deps: Deps) => Promise<Occasion>) =>
    formRoute(router, {
      path,
      show: async (ctx, formState) => showForm(ctx, deps, await of(ctx, deps), formState),
      submit: async (ctx) => submit(ctx, deps, await of(ctx, deps)),
    })
  route(newLinkPath(':id'), first)
  route(`${linkPath(':id')}/correct`, correction)
  route(`${linkPath(':id')}/on`, onward)
}

async function first(ctx: Ctx, deps: Deps): Promise<Occasion> {
  const origin = await openMatter(ctx, deps, 'edit')
  // a further agency is told what the one before it was told
  const last = (await linksOf(deps.db, origin.id)).at(-1)
  return {
    name: 'new',
    origin,
    isPossible: isSendable(origin),
    above: matterCrumbs(origin, translatorFor(ctx)),
    back: matterPath(origin.id),
    values: last ? textOf(last) : {title: origin.title, what: origin.what, spot: placeOf(origin), soFar: 'not-yet'},
    write: (tx, letter) => proposeLetter(tx, deps, origin.id, letter),
  }
}

const textOf = ({title, what, spot, soFar}: LinkTable) => ({title, what, spot, soFar})

const bodyValues = ({agencyId, agencyName}: Pick<EntryTable, 'agencyId' | 'agencyName'>) =>
  agencyId === null ? {outside: agencyName} : {agencyId}

async function ofLink(ctx: Ctx, deps: Deps) {
  const link = await openLink(ctx, deps, 'edit')
  return {
    link,
    origin: await originOf(deps.db, link),
    above: linkCrumbs(link, translatorFor(ctx)),
    back: linkPath(link.id),
  }
}

async function correction(ctx: Ctx, deps: Deps): Promise<Occasion> {
  const found = await ofLink(ctx, deps)
  const {link} = found
  const asked = link.asked > link.exempt ? 'yes' : null
  return {
    ...found,
    name: 'correct',
    isPossible: isDraft(link),
    values: {...textOf(link), ...bodyValues(link), addressee: link.addressee, asked},
    write: (tx, letter) => correctLetter(tx, deps, link.id, versionOf(ctx), letter),
  }
}

async function onward(ctx: Ctx, deps: Deps): Promise<Occasion> {
  const found = await ofLink(ctx, deps)
  const {link} = found
  const back = (await entriesOf(deps.db, [link.id])).find(({kind}) => kind === 'not-ours')
  return {
    ...found,
    name: 'on',
    isPossible: link.state === 'not-ours',
    values: {...textOf(link), ...(back && bodyValues(back))},
    write: (tx, letter) => passOn(tx, deps, link.id, versionOf(ctx), letter),
  }
}

async function showForm(ctx: Ctx, deps: Deps, occasion: Occasion, formState: FormState): Promise<void> {
  const {name, origin, link, above, back, values} = occasion
  if (!occasion.isPossible && formState.values === null) return done(ctx, back, {key: 'link.problem.notNow'})
  const t = translatorFor(ctx)
  const informant = !mayBeNamed(origin) ? 'never' : origin.mayShare === 1 ? 'agreed' : 'blank'
  const isHead = can(ctx.state.caller.ability, 'settle', linkSubject, {unitId: origin.unitId, hidden: 0})
  const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition>) => ({
    name,
    kind,
    label: `link.field.${name}`,
    ...more,
  })
  const fields = [
    ...bodyFields(await agenciesOf(deps.db, origin.unitId, deps.clock.today()), 'link.form'),
    field('addressee', 'text', {help: 'link.form.addresseeHelp', max: 240, optional: true}),
    field('asked', 'checkbox', {help: 'link.form.askedHelp'}),
    field('title', 'text', {max: 240}),
    field('spot', 'text', {max: 500, optional: true}),
    field('what', 'textarea', {help: 'link.form.whatHelp', max: maxTextLength, rows: 8}),
    ...(formState.values
      ? [field('namesake', 'checkbox', {label: 'link.form.namesake', help: 'link.form.namesakeHelp'})]
      : []),
    field('soFar', 'radios', {options: soFars.map((value) => ({value, label: t(`link.soFar.${value}`)}))}),
    ...(isHead && informant === 'blank'
      ? [field('needed', 'textarea', {help: 'link.form.neededHelp', max: 2000, rows: 2, optional: true})]
      : []),
  ]
  const isDecided = name === 'correct' && informant === 'blank' && link?.informant === 'needed'
  const {office, isSecret} = await signingOf(deps.db, origin.id, deps.clock.today())
  const signer = !office
    ? t('concern.problem.noSigner')
    : isSecret
      ? t('concern.letter.lead', {post: t(`role.${office}`)})
      : t('link.form.lead')
  const place = {
    title: t(`link.way.${name}`),
    above,
    lead: `${signer} ${t(`link.form.informant.${isDecided ? 'needed' : informant}`)}`,
    verb: t('link.form.submit'),
    action: ctx.path,
    back,
    ...(link && {version: link.version}),
  }
  const filled = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, value ?? '']))
  show(ctx, deps, 'form', formPage(place, fields, formState, t, filled), formState.status)
}

async function submit(ctx: Ctx, deps: Deps, {name, origin, link, write}: Occasion) {
  const {body} = ctx.state
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    if (!letterInput.safeParse({...body}).success) {
      // all that is wrong is said at once
      const typed = (name: string) => (typeof body[name] === 'string' && body[name].trim()) || null
      const others = (await linksOf(tx.db, link?.matterId ?? origin.id)).filter(
        ({id}) => name === 'on' || id !== link?.id,
      )
      const texts = {title: typed('title') ?? '', what: typed('what') ?? '', spot: typed('spot'), needed: null}
      const input = {
        agencyId: typed('agencyId'),
        outside: typed('outside'),
        ...texts,
        namesake: letterInput.shape.namesake.safeParse(body.namesake).data,
      }
      readForm(letterInput, body, (await examine(tx, deps, {origin, others}, input)).problems)
    }
    return linkPath(await write(tx, readForm(letterInput, body)))
  })
  return {location, flash: {key: 'link.said.proposed'}, ...(name !== 'correct' && {created: true as const})}
}
