// The list of committees for programs.
import {z} from 'zod'
import {canSome} from '#core'
import {forbidden} from '#lib'
import {input, listOperation, openDeclaredList, output} from '#services/api'
import type {CommitteeTable} from '../tables.ts'
import {committeeList} from './committee.list.ts'
import {committeePath, committeesPath} from './committee.ts'
import {committeeKindName, committeeKinds} from './committee-kind.ts'

const {text, date} = output

const item = z
  .object({
    id: output.id,
    href: output.href,
    name: text.describe('The name of the committee.'),
    kind: z.enum(committeeKinds).describe('Its type, which determines its membership and quorum.'),
    unitId: output.id.describe('The office whose secretary keeps its records.'),
    establishedOn: date.nullable().describe('When it was established; null if that is not recorded.'),
    closedOn: date.nullable().describe('The first day on which it no longer exists; null unless it is closed.'),
  })
  .meta({id: 'CommitteeItem'})

const presentCommittee = ({id, name, kind, unitId, establishedOn, closedOn}: CommitteeTable) => ({
  id,
  href: committeePath(id),
  name,
  kind,
  unitId,
  establishedOn,
  closedOn,
})

export const listCommittees = listOperation({
  path: committeesPath,
  summary: 'Committees, by name',
  title: 'committee.many',
  query: {
    q: input.text(200).optional().describe('Words in the name.'),
    kind: input.choice(committeeKinds).optional().describe('The type of committee.'),
    closed: input.boolean.optional().describe('Lists the closed committees in place of the others.'),
  },
  choices: {kind: () => committeeKinds.map((value) => ({value, label: committeeKindName(value, 'en')}))},
  columns: {cells: ['members', 'vacancies', 'termEndsOn']},
  item,
  async open(request) {
    const {q = '', kind = '', closed} = request.query
    if (!canSome(request.ability, 'read', 'Committee')) throw forbidden()
    return {
      ...(await openDeclaredList(committeeList, request, {q, kind, closed: closed ? 'yes' : 'no'})),
      present: (rows: readonly CommitteeTable[]) => ({items: rows.map(presentCommittee)}),
    }
  },
})
