import type {Translate} from '#core'
import {newId} from '#lib'
import {type Day, formatDay, type Lang} from '#thai'
import {type FieldDefinition, type FormState, type FormValues, formModel, type Option} from '#web'
import {officialsPath} from '../official/official.ts'
import {positionsPath} from '../position/position.ts'
import {kindsToOpen, subtreeOf, type Unit, unitsPath} from './unit.ts'
import {type Directory, inOfficeOrder} from './unit-directory.ts'

export type UnitFormContext = {formState: FormState; directory: Directory; today: Day; lang: Lang; t: Translate}

const name: FieldDefinition = {name: 'name', kind: 'text', label: 'personnel.unit.name', max: 255}
const abbreviation: FieldDefinition = {
  name: 'abbreviation',
  kind: 'text',
  label: 'personnel.unit.abbreviation',
  max: 255,
  optional: true,
  width: 'medium',
}
const ministry: FieldDefinition = {name: 'ministry', kind: 'text', label: 'personnel.unit.ministry', max: 255}
const since: FieldDefinition = {
  name: 'since',
  kind: 'date',
  label: 'personnel.unit.since',
  help: 'personnel.unit.sinceHelp',
}

/** The open units of a province in tree order, as places for a unit. `without` and everything below it are left out. */
function places(directory: Directory, provinceId: string, without: string | null = null): Option[] {
  const units = [...directory.values()]
  const own = without === null ? new Set<string>() : subtreeOf(units, without, 'belongs-to')
  return units
    .filter((unit) => unit.provinceId === provinceId && unit.closedOn === null && !own.has(unit.id))
    .map((unit) => ({value: unit.id, label: unit.label}))
}

const placing = (options: Option[]): FieldDefinition[] => [
  {name: 'parentId', kind: 'select', label: 'personnel.unit.belongsTo', options},
  {
    name: 'reportsToId',
    kind: 'select',
    label: 'personnel.unit.reportsTo',
    help: 'personnel.unit.reportsToHelp',
    optional: true,
    blank: 'personnel.unit.reportsToParent',
    options,
  },
]

type Form = {title: string; submit: string; action: string; back: string; fields: FieldDefinition[]; values: FormValues}

function page(context: UnitFormContext, unit: Unit | null, form: Form, follows: string[] = []) {
  const {formState, directory, t} = context
  const theirs = formState.detail.theirs as Unit | undefined
  const version = theirs?.version ?? unit?.version
  const values = formState.values ?? form.values
  const model = formModel(
    {fields: form.fields, submission: newId(), ...(version === undefined ? {} : {version})},
    values,
    formState.problems,
    t,
  )
  return {
    title: form.title,
    lead: unit ? (directory.get(unit.id)?.label ?? unit.name) : null,
    crumbs: [
      {label: t('personnel.unit.many'), href: unitsPath},
      ...(unit ? [{label: unit.name, href: `${unitsPath}/${unit.id}`}] : []),
      {label: form.title, href: null},
    ],
    action: form.action,
    back: form.back,
    submit: form.submit,
    follows,
    refused: refusedNotice(context, theirs),
    blocked: null,
    form: model,
  }
}

/**
 * After a conflict, shows the other person's version beside what was typed, so that whoever sends the form again has
 * seen both.
 */
function refusedNotice({formState, directory, t}: UnitFormContext, theirs: Unit | undefined) {
  if (!formState.refused) return null
  const said = (label: string, value: string | null) => ({
    text: `${t(label)}${t('layout.colon')}${value ?? '-'}`,
    href: null,
  })
  const items = theirs
    ? [
        said('personnel.unit.name', theirs.name),
        said('personnel.unit.abbreviation', theirs.abbreviation),
        said('personnel.unit.ministry', theirs.ministry),
        said('personnel.unit.belongsTo', directory.get(theirs.parentId ?? '')?.name ?? null),
        said('personnel.unit.reportsTo', directory.get(theirs.reportsToId ?? '')?.name ?? null),
      ]
    : []
  return {tone: 'attention', title: null, text: t(formState.refused.key, formState.refused.values), items}
}

export function newUnitPage(context: UnitFormContext, parent: Unit | null, provinceId: string) {
  const {directory, lang, t, today} = context
  const kinds = kindsToOpen.map((value) => ({value, label: t(`personnel.unit.kinds.${value}`)}))
  return page(context, null, {
    title: t('personnel.unit.open'),
    submit: t('personnel.unit.openSubmit'),
    action: unitsPath,
    back: parent ? `${unitsPath}/${parent.id}` : unitsPath,
    fields: [
      name,
      abbreviation,
      {name: 'kind', kind: 'radios', label: 'personnel.unit.kind', options: kinds},
      ministry,
      ...placing(places(directory, provinceId)),
      since,
    ],
    values: {
      parentId: parent?.id ?? null,
      ministry: parent?.ministry ?? null,
      since: formatDay(today, lang, 'numeric'),
    },
  })
}

export function namingPage(context: UnitFormContext, unit: Unit) {
  const {t} = context
  const manners = (['change', 'correction'] as const).map((value) => ({
    value,
    label: t(`personnel.unit.manner.${value}`),
    help: t(`personnel.unit.mannerHelp.${value}`),
  }))
  return page(context, unit, {
    title: t('personnel.unit.verb.rename'),
    submit: t('personnel.unit.renameSubmit'),
    action: `${unitsPath}/${unit.id}/naming`,
    back: `${unitsPath}/${unit.id}`,
    fields: [
      name,
      abbreviation,
      ministry,
      {name: 'manner', kind: 'radios', label: 'personnel.unit.mannerLabel', options: manners},
      {...since, optional: true, help: 'personnel.unit.sinceNamingHelp'},
    ],
    values: {name: unit.name, abbreviation: unit.abbreviation, ministry: unit.ministry},
  })
}

export function placingPage(context: UnitFormContext, unit: Unit) {
  const {directory, t} = context
  return page(
    context,
    unit,
    {
      title: t('personnel.unit.verb.move'),
      submit: t('personnel.unit.moveSubmit'),
      action: `${unitsPath}/${unit.id}/placing`,
      back: `${unitsPath}/${unit.id}`,
      fields: [...placing(places(directory, unit.provinceId, unit.id)), since],
      values: {parentId: unit.parentId, reportsToId: unit.reportsToId === unit.parentId ? null : unit.reportsToId},
    },
    [t('personnel.unit.moveFollows')],
  )
}

export function mergerPage(context: UnitFormContext, unit: Unit, {people, posts, units}: Inside) {
  const {directory, t} = context
  return page(
    context,
    unit,
    {
      title: t('personnel.unit.verb.merge'),
      submit: t('personnel.unit.mergeSubmit'),
      action: `${unitsPath}/${unit.id}/merger`,
      back: `${unitsPath}/${unit.id}`,
      fields: [
        {
          name: 'intoId',
          kind: 'select',
          label: 'personnel.unit.mergeInto',
          options: places(directory, unit.provinceId, unit.id),
        },
        since,
      ],
      values: {},
    },
    [
      t('personnel.unit.mergeFollowsPeople', {count: people}),
      t('personnel.unit.mergeFollowsPosts', {count: posts}),
      t('personnel.unit.mergeFollowsParts', {count: units.length}),
      t('personnel.unit.mergeFollowsClosed', {unit: unit.name}),
    ],
  )
}

/** A unit with people, posts or other units cannot be closed. The page lists them and what can be done. */
type Inside = {people: number; posts: number; units: readonly Unit[]}

export function closurePage(context: UnitFormContext, unit: Unit, inside: Inside) {
  const {t} = context
  const form = page(
    context,
    unit,
    {
      title: t('personnel.unit.verb.close'),
      submit: t('personnel.unit.closeSubmit'),
      action: `${unitsPath}/${unit.id}/closure`,
      back: `${unitsPath}/${unit.id}`,
      fields: [since],
      values: {},
    },
    [t('personnel.unit.closeFollows')],
  )
  if (inside.people === 0 && inside.posts === 0 && inside.units.length === 0) return form
  return {...form, refused: null, blocked: blockedBy(unit, inside, t)}
}

const postsOf = ({id}: Unit) => `${positionsPath}?${new URLSearchParams({unit: id})}`

function blockedBy(unit: Unit, {people, posts, units}: Inside, t: Translate) {
  const list = `${officialsPath}?${new URLSearchParams({unit: unit.id})}`
  return {
    notice: {
      tone: 'attention',
      title: t('personnel.unit.notEmpty', {people, posts, units: units.length}),
      text: t('personnel.unit.emptyFirst'),
      items: [
        ...(people > 0 ? [{text: t('personnel.unit.peopleInside', {count: people}), href: list}] : []),
        ...(posts > 0 ? [{text: t('personnel.unit.postsInside', {count: posts}), href: postsOf(unit)}] : []),
        ...inOfficeOrder(units).map((each) => ({text: each.name, href: `${unitsPath}/${each.id}`})),
      ],
    },
    merge: {label: t('personnel.unit.mergeInstead'), href: `${unitsPath}/${unit.id}/merger`},
  }
}
