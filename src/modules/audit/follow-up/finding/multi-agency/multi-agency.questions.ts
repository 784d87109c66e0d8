// An agency's letter must show nothing about another agency of its round, but a typed text can name one.

import type {Reader, Tx} from '#core'
import type {Message} from '#lib'
import {listAuditedAgencies} from '../../../fieldwork/agency/engagement-agency.store.ts'
import {findNamedAgency} from '../../../fieldwork/agency/engagement-agency.ts'
import {withAddressees} from '../../../fieldwork/report/agency-letter.ts'
import {findingTextParts} from '../finding.ts'
import type {FindingTable} from '../tables.ts'

/** Lists a question for each finding whose texts name another audited agency. */
async function listOtherAgenciesNamed(
  db: Reader,
  engagementId: string,
  rows: readonly FindingTable[],
): Promise<Message[]> {
  const agencies = await listAuditedAgencies(db, engagementId)
  if (agencies.length < 2) return []
  const addressed = await withAddressees(db, {id: engagementId}, rows)
  return addressed.flatMap((row) => {
    const others = agencies.filter(({agencyId}) => agencyId !== row.addresseeId)
    const named = findNamedAgency(others, [row.title, row.owner, ...findingTextParts.map((part) => row[part])])
    return named ? {key: 'commonFinding.question.namesOther', values: {title: row.title, agency: named.agencyName}} : []
  })
}

export async function askAboutOtherAgenciesNamed(tx: Tx, engagementId: string, rows: readonly FindingTable[]) {
  for (const question of await listOtherAgenciesNamed(tx.db, engagementId, rows)) tx.ask?.(question)
}
