// Imports a committee's members from a spreadsheet, either all rows or none.
import {type Caller, type Deps, type Tx, translator} from '#core'
import {invalid, type Problem} from '#lib'
import {buildAllowedValuesMatcher, cleanCell, type ImportTableDefinition, type TableRow} from '#lib/tables'
import {
  type ImportHandler,
  type ImportParameters,
  listDifferingFields,
  type RowCheckResult,
  readAllRowsOrReject,
} from '#services/imports'
import {isSameName} from '#thai'
import {buildFieldError} from '#web/fields'
import {lockEditableCommittee} from '../committee/committee.actions.ts'
import {committees} from '../committee/committee.store.ts'
import {committeePath} from '../committee/committee.ts'
import {type CommitteeRequirements, committeeRequirementsOn} from '../committee/committee-kind.ts'
import {appointCommitteeMember} from '../committee/member.actions.ts'
import {listCommitteeSeats} from '../committee/member.store.ts'
import {isSeatOccupiedOn, type MemberSource, validateMemberTerm} from '../committee/member.ts'
import {resolveMemberName} from '../committee/seating.actions.ts'
import type {CommitteeTable} from '../tables.ts'

const thai = translator('th')
const longest = 255

export const maxImportedMembers = 100

/**
 * The Thai words for 'committee member' that appointment orders attach to a role's name. Examples are กรรมการ in
 * ประธานกรรมการ (chair), and อนุกรรมการ in อนุกรรมการและเลขานุการ (member and secretary).
 */
const committeeTerms = ['กรรมการ', 'อนุกรรมการ', 'คณะกรรมการ', 'คณะอนุกรรมการ', 'คณะทำงาน', 'ผู้ทำงาน']
const memberAnd = (seat: string) => committeeTerms.flatMap((body) => [`${body}และ${seat}`, `${body}/${seat}`])
const memberSecretaries = [...memberAnd('เลขานุการ'), ...memberAnd('เลขาฯ')]
const viceChairs = ['', ...committeeTerms].map((body) => `รองประธาน${body}`)

function buildCapacityTerms({seats}: CommitteeRequirements) {
  const has = (seat: string) => seats.some(({capacity}) => capacity === seat)
  const others: Record<string, string[]> = {
    chair: ['หัวหน้าคณะทำงาน'],
    'vice-chair': viceChairs.flatMap((seat) => [1, 2, 3, 4].map((place) => `${seat} คนที่ ${place}`)),
    member: [...committeeTerms, ...memberAnd('ผู้ช่วยเลขานุการ'), ...(has('vice-chair') ? [] : viceChairs)],
    'member-secretary': memberSecretaries,
    secretary: ['เลขาฯ', ...(has('member-secretary') ? [] : memberSecretaries)],
  }
  return seats.map(({capacity}) => {
    const label = thai(`committee.capacity.${capacity}`)
    const joined = committeeTerms.flatMap((body) =>
      capacity === 'secretary' ? label + body : [label + body, body + label],
    )
    const also = [label, ...joined, ...(others[capacity] ?? [])].flatMap((each) => [each, `เป็น${each}`])
    return {value: capacity, label, also}
  })
}

export function buildMemberImportFormat(kind: CommitteeRequirements): ImportTableDefinition {
  return {
    name: 'committee-members',
    maxRows: maxImportedMembers,
    columns: [
      {field: 'name', heading: 'ชื่อ-สกุล', also: ['ชื่อ', 'ชื่อ-นามสกุล', 'รายชื่อ'], kind: 'text', needed: true, key: true},
      {
        field: 'capacity',
        heading: 'ตำแหน่งในคณะ',
        also: ['ตำแหน่งในคณะกรรมการ', 'ฐานะ'],
        kind: buildAllowedValuesMatcher('capacity', buildCapacityTerms(kind)),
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

/**
 * Validates one row and appoints its member, unless the person already has a seat.
 * @throws Refusal invalid at a column of the sheet
 */
async function importMemberRow(
  tx: Tx,
  committee: CommitteeTable,
  {values, written}: TableRow,
): Promise<RowCheckResult<MemberSource>> {
  const {name = '', capacity = '', fields: expertise = '', post, ministry} = values
  const fromDay = values.fromDay || committee.establishedOn || ''
  const toDay = values.toDay || null
  const {expertFields} = committeeRequirementsOn(committee.kind, tx.today)
  const fields = expertFields.filter((each) => expertise.includes(thai(`committee.field.${each}`)))
  const isExpert = capacity === 'expert' && expertFields.length > 0
  const problems: Problem[] = validateMemberTerm({fromDay, toDay})
  for (const [field, text] of Object.entries({name, capacity, fromDay}))
    if (text === '') problems.push({field, message: {key: 'form.required'}})
  for (const [field, text = ''] of Object.entries({name, post, ministry}))
    if (text.length > longest) problems.push({field, message: {key: 'committee.import.tooLong', values: {longest}}})
  if (isExpert && fields.length === 0) {
    const choices = expertFields.map((each) => thai(`committee.field.${each}`)).join(', ')
    problems.push({field: 'fields', message: {key: 'workbook.choices', values: {choices}}})
  }
  if (problems.length > 0) throw invalid(problems)
  const named = await resolveMemberName(tx, committee, name)
  if (!named) return {unmatched: buildFieldError('name', 'committee.import.namesakes')}
  const {way, ...who} = named
  const seat = (await listCommitteeSeats(tx.db, [committee.id]))
    .filter((each) => isSeatOccupiedOn(each, fromDay) || (each.fromDay > fromDay && each.endedOn !== each.fromDay))
    .find((each) => (each.officialId ? each.officialId === who.officialId : isSameName(each.name, who.name ?? name)))
  if (seat && way === 'official' && !seat.officialId)
    return {skipped: buildFieldError('name', 'committee.import.asOutsider')}
  if (seat && seat.capacity !== capacity) return {skipped: buildFieldError('name', 'committee.import.otherSeat')}
  if (seat) {
    // The person is already a member, so report how the imported row differs from their record. Ignore columns that do
    // not apply to this type of member. For example, `ministry` is stored only for elected members.
    const own = {
      post: way === 'person' ? post : null,
      ministry: capacity === 'elected' ? ministry : null,
      fields: isExpert ? JSON.stringify(fields) : null,
    }
    return {known: listDifferingFields({...own, fromDay: values.fromDay, toDay}, seat)}
  }
  const details = {post: post || null, ministry: ministry || null, fields: isExpert ? fields : null}
  const term = {fromDay, toDay, letter: committee.letter, replacesId: null}
  await appointCommitteeMember(tx, committee.id, {way, capacity}, {...who, ...details, ...term})
  const losesVote = capacity === 'secretary' && /(?:กรรมการ|ทำงาน).*เลขา/.test(cleanCell(written.capacity))
  const losesRank = capacity === 'member' && cleanCell(written.capacity).includes('รองประธาน')
  return {
    data: way,
    outside: way === 'person' ? {key: 'committee.import.outside'} : undefined,
    noted: losesVote ? {key: 'committee.import.noVote'} : losesRank ? {key: 'committee.import.noViceChair'} : undefined,
  }
}

/**
 * Builds the definition of the spreadsheet import for a committee's members.
 * @throws Refusal not-found, forbidden
 */
export async function buildMembersImport(
  {db, clock}: Deps,
  {ability}: Caller,
  about: ImportParameters,
): Promise<ImportHandler> {
  const {id, unitId, kind} = await committees.require(db, ability, String(about.committee), 'edit')
  const form = buildMemberImportFormat(committeeRequirementsOn(kind, clock.today()))
  return {
    office: {area: 'committee', unitId},
    from: {label: 'committee.form.import.title', href: `${committeePath(id)}/members/import`},
    form,
    atOnce: true,
    async take(tx, _, table) {
      const committee = await lockEditableCommittee(tx, id)
      const ways = await readAllRowsOrReject(table, form.columns, (_, row) => importMemberRow(tx, committee, row))
      const values = {all: ways.length, outside: ways.filter((way) => way === 'person').length}
      return {location: committeePath(id), flash: {key: 'committee.form.import.said', values}}
    },
  }
}
