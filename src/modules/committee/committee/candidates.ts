// Who or which post is offered for a seat.
import type {Ability, Reader, Translate} from '#core'
import {directoryOn, officeHolders, postsFound} from '#modules/personnel'
import {type Day, fullName} from '#thai'
import type {Option} from '#web'
import {seatedOffices} from './member.ts'
import {officialsToSeat, officialToSeat, unnumberedToSeat} from './member-record.store.ts'

const offered = 20
const mostUnits = 5

type Found = Awaited<ReturnType<typeof officialsToSeat>>[number]

const labelOf = (row: Found) => [fullName(row), row.positionTitle, row.unitName].filter(Boolean).join(' · ')

export async function officialsOffered(db: Reader, ability: Ability, q: string): Promise<Option[]> {
  const rows = q === '' ? [] : await officialsToSeat(db, ability, q, offered)
  return rows.map((row) => ({value: row.id, label: labelOf(row)}))
}

type Seeker = {ability: Ability; today: Day; t: Translate}

/**
 * Posts by part of their title or number, and heads by their unit's name. Without a text, the governor, the Chief and
 * the deputies. A seat cannot follow a post that is not in the register of posts, so its holder is offered by name.
 */
export async function postsOffered(db: Reader, {ability, today, t}: Seeker, unitId: string, q: string) {
  const holders = async (office: Parameters<typeof officeHolders>[1]['office'], id = unitId) =>
    (await officeHolders(db, {office, unitId: id, from: today, to: today})).filter(({mandate}) => mandate === null)
  const options: Option[] = []
  const inOffice = new Set<string>()
  for (const {office, name} of seatedOffices) {
    const label = t(office === 'governor' ? 'committee.governor' : 'committee.chief')
    if (!name.includes(q) && !label.includes(q)) continue
    const [holder] = await holders(office)
    if (holder) inOffice.add(holder.officialId)
    options.push({value: office, label: holder ? `${label} · ${holder.name}` : label})
  }
  const posts = q === '' ? [] : await postsFound(db, ability, 'seat', q, offered)
  for (const {id, number, title, unitName} of posts)
    options.push({value: id, label: `${title} (${number}) · ${unitName}`})
  const leaders = q === '' ? await holders('deputy-governor') : []
  const units = q === '' ? [] : [...(await directoryOn(db)).values()].filter(({name}) => name.includes(q))
  for (const {id} of units.slice(0, mostUnits))
    leaders.push(...(await holders('unit-head', id)).filter((head) => head.unitId === id))
  const people = q === '' ? [] : await unnumberedToSeat(db, ability, q, offered)
  for (const {officialId} of leaders) people.push(...[(await officialToSeat(db, ability, officialId)) ?? []].flat())
  for (const row of people) {
    const value = row.positionId ?? row.id
    if (inOffice.has(row.id) || options.some((option) => option.value === value)) continue
    options.push({value, label: row.positionId ? labelOf(row) : t('committee.byName', {who: labelOf(row)})})
  }
  return options
}
