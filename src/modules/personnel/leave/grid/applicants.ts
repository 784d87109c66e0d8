import {type Caller, can, type Deps} from '#core'
import type {Message} from '#lib'
import {findOfficialsByName, formatNameWithPositionNumber} from '#services/accounts'
import {isSamePerson} from '#services/signatures'
import {fullName, nameWithoutTitle, readNationalId} from '#thai'
import {loadOfficialsByBlindIndex} from '../../official/official-batch.store.ts'
import {nationalIdIndex} from '../../official/official-row.ts'
import {searchRecordableOfficials} from '../person.store.ts'

/** The official whom a cell names, or else why it names nobody, with the names that it may be a part of. */
export type Applicant = {id?: string; problem?: Message; suggestions?: string[]}

const maxSuggestions = 6

/** Only a mistyped national ID has this many digits. A shorter number may be that of a position. */
const nationalIdLike = /^['’]?(?:[\d๐-๙][\s-]*){10,}$/

function suggest(people: {name: string; positionNumber: string | null}[]): Applicant {
  if (people.length === 0) return {problem: {key: 'leaveGrid.problem.unknown'}}
  const suggestions = people.map(formatNameWithPositionNumber)
  return {problem: {key: 'leaveGrid.problem.which', values: {names: suggestions.join(', ')}}, suggestions}
}

/**
 * Finds the official whom each text names, by full name or national ID. Somebody whose leave the user may not record is
 * reported like a person who is not in the register.
 */
export async function findApplicants({db, keys}: Deps, {ability, actor}: Caller, texts: string[]) {
  const indexOf = (text: string) => {
    const read = readNationalId(text)
    return read.ok ? nationalIdIndex(keys, read.id) : ''
  }
  const byIndex = await loadOfficialsByBlindIndex(db, texts.map(indexOf).filter(Boolean))
  const names = texts.filter((text) => text !== '' && !nationalIdLike.test(text))
  const byName = await findOfficialsByName(db, null, [...new Set(names)])
  async function find(text: string): Promise<Applicant> {
    if (text === '') return {problem: {key: 'form.required'}}
    const nationalId = nationalIdLike.test(text) && readNationalId(text)
    if (nationalId && !nationalId.ok) return {problem: nationalId.problem}
    const holder = byIndex.get(indexOf(text))
    const named = holder ? [{...holder, name: fullName(holder)}] : (byName.get(text) ?? [])
    const isUser = ({id, name}: {id: string; name: string}) => isSamePerson({officialId: id, name}, actor)
    const found = named.filter((each) => isUser(each) || can(ability, 'record', 'OfficialLeave', each))
    const [only] = found
    if (only && found.length === 1) return isUser(only) ? {problem: {key: 'leaveGrid.problem.own'}} : {id: only.id}
    if (only || nationalId) return suggest(found)
    const alike = await searchRecordableOfficials(db, ability, nameWithoutTitle(text) || text, maxSuggestions)
    return suggest(alike.map((each) => ({...each, name: fullName(each)})))
  }
  return new Map(await Array.fromAsync(new Set(texts), async (text) => [text, await find(text)] as const))
}
