// The members of a committee from a table, all or none.
import {type Caller, type Deps, type Tx, translator} from '#core'
import {invalid, invalidField, type Problem} from '#lib'
import {type TableForm, type TableRow, vocabularyOf} from '#lib/tables'
import {officialsCalled, provinceOfUnit} from '#modules/personnel'
import {type About, type Intake, wholeTable} from '#services/imports'
import {namesTyped} from '../agenda/agenda-item.ts'
import {editableCommittee} from '../committee/committee.actions.ts'
import {committees} from '../committee/committee.store.ts'
import {committeePath} from '../committee/committee.ts'
import {type KindVersion, kindOn} from '../committee/committee-kind.ts'
import {nameMember} from '../committee/member.actions.ts'
import {checkTerm, type NewMember} from '../committee/member.fields.ts'
import {type MemberSource, seatedOffices} from '../committee/member.ts'
import type {CommitteeTable} from '../tables.ts'

const thai = translator('th')
const longest = 255

export const mostMembers = 100

export function membersForm({seats}: KindVersion): TableForm {
  const capacities = seats.map(({capacity}) => ({value: capacity, label: thai(`committee.capacity.${capacity}`)}))
  return {
    name: 'committee-members',
    mostRows: mostMembers,
    columns: [
      {field: 'name', heading: 'ชื่อ-สกุล', also: ['ชื่อ', 'ชื่อ-นามสกุล', 'รายชื่อ'], kind: 'text', needed: true, key: true},
      {
        field: 'capacity',
        heading: 'ตำแหน่งในคณะ',
        also: ['ตำแหน่งในคณะกรรมการ', 'ฐานะ'],
        kind: vocabularyOf('capacity', capacities),
        needed: true,
      },
      {field: 'fromDay', heading: 'ตั้งแต่วันที่', also: ['วันที่แต่งตั้ง'], kind: 'day'},
      {field: 'toDay', heading: 'วาระสิ้นสุดวันที่', also: ['วันครบวาระ'], kind: 'day'},
      {field: 'post', heading: 'ตำแหน่งหรืออาชีพ', also: ['ตำแหน่ง', 'อาชีพ'], kind: 'text'},
      {field: 'fields', heading: 'ด้านที่เชี่ยวชาญ', also: ['ด้าน'], kind: 'text'},
      {field: 'ministry', heading: 'กระทรวง', kind: 'text'},
    ],
  }
}

type Named = Partial<NewMember> & {way: MemberSource}

/** An office by its title, an official by his name, and anybody else as a person from outside. */
async function whoIn(tx: Tx, {unitId}: CommitteeTable, written: string): Promise<Named> {
  const office = seatedOffices.find(({name}) => written.startsWith(name))
  if (office) return {way: 'post', positionId: office.office}
  const [{name, positionNumber} = {name: written, positionNumber: null}] = namesTyped(written)
  const called = (await officialsCalled(tx.db, await provinceOfUnit(tx.db, unitId), [name])).get(name) ?? []
  const [official, other] = called.filter((each) => positionNumber === null || each.positionNumber === positionNumber)
  if (other) throw invalidField('name', 'committee.import.namesakes')
  return official ? {way: 'official', officialId: official.id} : {way: 'person', name: written}
}

/** @returns how he was found @throws Refusal invalid at a field of the table */
async function seatRow(tx: Tx, committee: CommitteeTable, values: TableRow['values']): Promise<MemberSource> {
  const {name = '', capacity = '', fields: expertise = '', post, ministry} = values
  const fromDay = values.fromDay || committee.establishedOn || ''
  const toDay = values.toDay || null
  const {expertFields} = kindOn(committee.kind, tx.today)
  const fields = expertFields.filter((each) => expertise.includes(thai(`committee.field.${each}`)))
  const isExpert = capacity === 'expert' && expertFields.length > 0
  const problems: Problem[] = checkTerm({fromDay, toDay})
  for (const [field, text] of Object.entries({name, capacity, fromDay}))
    if (text === '') problems.push({field, message: {key: 'form.required'}})
  for (const [field, text = ''] of Object.entries({name, post, ministry}))
    if (text.length > longest) problems.push({field, message: {key: 'committee.import.tooLong', values: {longest}}})
  if (isExpert && fields.length === 0) {
    const choices = expertFields.map((each) => thai(`committee.field.${each}`)).join(', ')
    problems.push({field: 'fields', message: {key: 'workbook.choices', values: {choices}}})
  }
  if (problems.length > 0) throw invalid(problems)
  const {way, ...who} = await whoIn(tx, committee, name)
  const details = {post: post || null, ministry: ministry || null, fields: isExpert ? fields : null}
  const term = {fromDay, toDay, letter: committee.letter, replacesId: null}
  await nameMember(tx, committee.id, {way, capacity}, {...who, ...details, ...term})
  return way
}

/** @throws Refusal not-found, forbidden */
export async function membersIntake({db, clock}: Deps, {ability}: Caller, about: About): Promise<Intake> {
  const {id, unitId, kind} = await committees.require(db, ability, String(about.committee), 'edit')
  const form = membersForm(kindOn(kind, clock.today()))
  return {
    office: {area: 'committee', unitId},
    from: {label: 'committee.form.import.title', href: `${committeePath(id)}/members/import`},
    form,
    atOnce: true,
    async take(tx, _, table) {
      const committee = await editableCommittee(tx, id)
      const ways = await wholeTable(table, form.columns, async (row) => ({data: await seatRow(tx, committee, row)}))
      const values = {all: ways.length, outside: ways.filter((way) => way === 'person').length}
      return {location: committeePath(id), flash: {key: 'committee.form.import.said', values}}
    },
  }
}
