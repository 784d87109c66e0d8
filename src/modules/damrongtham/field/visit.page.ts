import type {Translate} from '#core'
import {filesForMany, type ShownFile} from '#services/files'
import {type Day, formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {placeOf} from '../matter/matter.page.ts'
import {isOpen, matterCrumbs, matterNumber, matterPath} from '../matter/matter.ts'
import type {Section} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {pictureFields, picturesOf} from './pictures.ts'
import {visitsOf} from './visit.store.ts'
import {longest, type VisitTable, visitPath, visitSubject} from './visit.ts'

type There = {visit: VisitTable; nth: number; files: ShownFile[]}

const worded = (name: keyof typeof longest) => ({name, label: `siteVisit.field.${name}`, max: longest[name]})
const fields: FieldDefinition[] = [
  {name: 'visitedOn', kind: 'date', label: 'matter.field.visitedOn'},
  {...worded('place'), kind: 'text'},
  {...worded('coordinates'), kind: 'text', help: 'siteVisit.help.coordinates', optional: true},
  {...worded('visitors'), kind: 'textarea', help: 'siteVisit.help.visitors', rows: 3},
  {...worded('found'), kind: 'textarea', help: 'siteVisit.help.found', rows: 8},
]

export function visitForm(
  matter: MatterTable,
  there: There | null,
  formState: FormState,
  {today, name, t}: {today: Day; name: string; t: Translate},
) {
  const at = {
    title: t(there ? 'siteVisit.correct' : 'siteVisit.add'),
    above: matterCrumbs(matter, t),
    lead: matter.title,
    verb: t('siteVisit.save'),
    action: there ? `${visitPath(matter.id, there.visit.id)}/edit` : visitPath(matter.id, 'new'),
    back: matterPath(matter.id),
    ...(there && {version: there.visit.version}),
  }
  const first = {visitedOn: today, place: placeOf(matter).slice(0, longest.place), visitors: name}
  const {visitedOn, place, visitors, coordinates, found} = {coordinates: '', found: '', ...first, ...there?.visit}
  const values = {
    visitedOn: formatDay(visitedOn, 'th', 'numeric'),
    place,
    visitors,
    coordinates: coordinates ?? '',
    found,
  }
  const page = formPage(at, [...fields, ...pictureFields(there?.files ?? [])], formState, t, values)
  return {...page, rest: page.form.list.slice(fields.findIndex((field) => field.name === 'coordinates') + 1)}
}

export const minutesSheet = (matter: MatterTable, {visit, nth, files}: There) => ({
  title: `บันทึกการลงพื้นที่ ครั้งที่ ${nth} เรื่องที่ ${matterNumber(matter)}`,
  crumbs: [],
  back: matterPath(matter.id),
  nth: `ครั้งที่ ${nth} ของเรื่องร้องทุกข์ที่ ${matterNumber(matter)}`,
  about: matter.title,
  when: formatDay(visit.visitedOn, 'th', 'long'),
  place: visit.place,
  coordinates: visit.coordinates,
  visitors: visit.visitors.split('\n').filter(Boolean),
  found: visit.found.split('\n').filter(Boolean),
  pictures: picturesOf(files),
  by: visit.recordedByName,
})

export const visitSection: Section = async ({deps, matter, may, t}) => {
  const rows = await visitsOf(deps.db, matter.id)
  const add = {name: 'visit', label: t('siteVisit.add'), href: visitPath(matter.id, 'new'), next: false}
  const links = may.keep && isOpen(matter) ? [add] : []
  if (rows.length === 0) return {ways: links}
  const ids = rows.map(({id}) => id)
  const files = await filesForMany(deps, visitSubject, ids, t)
  const visits = rows.map(({id, visitedOn, place, coordinates, visitors, found}, at) => ({
    nth: at + 1,
    visitedOn,
    facts: [
      {label: t('siteVisit.field.place'), value: place, href: null, note: coordinates},
      {label: t('siteVisit.field.visitors'), value: visitors.split(/\n+/).join(', '), href: null, note: null},
    ],
    found,
    pictures: picturesOf(files.get(id) ?? []),
    print: `${visitPath(matter.id, id)}/print`,
    edit: may.keep ? `${visitPath(matter.id, id)}/edit` : null,
  }))
  return {ways: links, main: {view: 'damrongtham/field/_visits', model: {visits}}}
}
