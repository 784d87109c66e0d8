import {filesForMany, type ShownFile} from '#services/files'
import {formatDay} from '#thai'
import {fact} from '#web'
import {isOpen, matterNumber, matterPath} from '../matter/matter.ts'
import type {Section} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {picturesOf} from './pictures.ts'
import {visitsOf} from './visit.store.ts'
import {type VisitTable, visitPath, visitSubject} from './visit.ts'

type There = {visit: VisitTable; nth: number; files: ShownFile[]}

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
      fact(t('siteVisit.field.place'), place, {note: coordinates}),
      fact(t('siteVisit.field.visitors'), visitors.split(/\n+/).join(', ')),
    ],
    found,
    pictures: picturesOf(files.get(id) ?? []),
    print: `${visitPath(matter.id, id)}/print`,
    edit: may.keep ? `${visitPath(matter.id, id)}/edit` : null,
    withdraw: may.keep ? `${visitPath(matter.id, id)}/withdrawal` : null,
  }))
  return {ways: links, main: {view: 'damrongtham/field/_visits', model: {visits}, tab: 'visits'}}
}
