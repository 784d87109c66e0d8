import {approverOffices, type Reader} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {listOfficeHoldersFromRegister} from '#modules/personnel'
import {listMandateHolderIds, selectRoleHolders} from '#services/accounts'
import {initialOverseerRoles, listAccountsWithUnverifiedRole} from '#services/alerts'
import type {Day} from '#thai'
import {type DocketOfficeHolder, isSameDocketPerson} from './concern.ts'
import {caseManagerRoles} from './docket.ts'

const signingOffices = approverOffices.filter((office) => office !== 'unit-head')

/**
 * Lists the accounts whose role or mandate starts after `day`. These users must be barred in advance from dockets that
 * concern them. Their access begins at midnight, with no event that could trigger a check.
 */
const listFutureOfficeHolders = (db: Reader, day: Day) =>
  db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', 'in', caseManagerRoles)
    .where('revokedAt', 'is', null)
    .where('fromDay', '>', day)
    .union(db.selectFrom('mandate').select('accountId').where('office', '<>', 'unit-head').where('fromDay', '>', day))
    .execute()

export async function listOfficeHolderAccounts(db: Reader, day: Day): Promise<DocketOfficeHolder[]> {
  const [deskHolders, coming, ...actingIds] = await Promise.all([
    selectRoleHolders(db, caseManagerRoles, day).select('roleGrant.role').execute(),
    listFutureOfficeHolders(db, day),
    ...signingOffices.map((office) => listMandateHolderIds(db, office, day)),
  ])
  const ids = [...[...deskHolders, ...coming].map(({accountId}) => accountId), ...actingIds.flat()]
  if (ids.length === 0) return []
  const accounts = await db
    .selectFrom('account')
    .select(['id as accountId', 'officialId', 'name', 'lastSignInAt'])
    .where('id', 'in', ids)
    .where('closedAt', 'is', null)
    .execute()
  // Ignore a role that was granted during initial setup and has not been verified. The account may be a test account,
  // and must not become a docket's case manager.
  const hasFirstOverseer = deskHolders.some(({role}) => initialOverseerRoles.includes(role))
  const unchecked = hasFirstOverseer ? await listAccountsWithUnverifiedRole(db) : []
  return accounts.map((account) => {
    const roles = caseManagerRoles.filter((desk) =>
      deskHolders.some(({accountId, role}) => accountId === account.accountId && role === desk),
    )
    return {
      ...account,
      holds: roles,
      roles: roles.filter((role) => initialOverseerRoles.includes(role) || !unchecked.includes(account.accountId)),
    }
  })
}

/**
 * Lists the people who hold or act in these offices according to the personnel register, with or without an account.
 */
export async function listRegisteredOfficeHolders(
  db: Reader,
  day: Day,
  sought = signingOffices,
): Promise<DocketOfficeHolder[]> {
  const unitId = (await findRootUnitId(db)) ?? ''
  const found: DocketOfficeHolder[] = []
  for (const office of sought)
    for (const {officialId, name, mandate} of await listOfficeHoldersFromRegister(db, {
      office,
      unitId,
      from: day,
      to: day,
    }))
      found.push({officialId, name, accountId: null, holds: mandate ? [] : [office], roles: []})
  return found
}

/**
 * Lists everyone whose post, such as governor, could bring dockets to them. People are collected from both user
 * accounts and the personnel register. When processing many dockets, load the register's people once and pass them as
 * `registered`.
 */
export async function listDocketOfficeHolders(
  db: Reader,
  day: Day,
  registered?: readonly DocketOfficeHolder[],
): Promise<DocketOfficeHolder[]> {
  const watchers = await listOfficeHolderAccounts(db, day)
  for (const holder of registered ?? (await listRegisteredOfficeHolders(db, day))) {
    const same = watchers.find((each) => isSameDocketPerson(each, holder))
    if (same) Object.assign(same, {officialId: holder.officialId, holds: [...same.holds, ...holder.holds]})
    else watchers.push({...holder})
  }
  return watchers
}

export async function findOpenAccountIdOfOfficial(db: Reader, officialId: string): Promise<string | null> {
  const found = await db
    .selectFrom('account')
    .select('id')
    .where('officialId', '=', officialId)
    .where('closedAt', 'is', null)
    .executeTakeFirst()
  return found?.id ?? null
}

/** Whether any document of the docket was ever submitted for approval. */
export async function hasApprovalRequests(db: Reader, docketId: string): Promise<boolean> {
  const submitted = db.selectFrom('docketStep').select('id').where('decisionId', 'is not', null)
  return (await submitted.where('docketId', '=', docketId).limit(1).executeTakeFirst()) !== undefined
}

export async function hasOpenAlert(db: Reader, docketId: string): Promise<boolean> {
  const open = db.selectFrom('alert').select('id').where('acknowledgedOn', 'is', null)
  return (await open.where('subjectId', '=', docketId).limit(1).executeTakeFirst()) !== undefined
}
