import {cachedQuery, type Reader} from '#core'

type Since = {since: string; day: string}

const selectRevokedGrants = (db: Reader, {since, day}: Since) =>
  db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .innerJoin('official', 'official.id', 'account.officialId')
    .selectAll('roleGrant')
    .select(['account.name', 'official.id as officialId', 'official.status'])
    .where('account.closedAt', 'is', null)
    .where('roleGrant.revokedAt', '>=', since)
    .where((where) => where.or([where('roleGrant.toDay', 'is', null), where('roleGrant.toDay', '>=', day)]))
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('roleGrant as later')
            .select('later.id')
            .whereRef('later.accountId', '=', 'roleGrant.accountId')
            .whereRef('later.role', '=', 'roleGrant.role')
            .where((where) =>
              where.or([
                where('later.scopeId', 'is', null),
                where('later.scopeId', '=', where.ref('roleGrant.scopeId')),
              ]),
            )
            .whereRef('later.grantedAt', '>=', 'roleGrant.revokedAt')
            .whereRef('later.id', '>', 'roleGrant.id'),
        ),
      ),
    )
    .orderBy('roleGrant.id')

/** Selects the role grants that were revoked since a timestamp and have not been granted again. */
export const listRevokedRoleGrants = cachedQuery(selectRevokedGrants)

/**
 * Lists roles that may have been revoked by mistake, because the holder's posting or status was corrected after the
 * revocation. Roles that have since been granted again are excluded.
 */
export const listRolesRevokedBeforeCorrection = cachedQuery((db: Reader, since: Since) =>
  selectRevokedGrants(db, since).where(({or, exists, selectFrom}) =>
    or(
      (['officialPosting', 'officialStatus'] as const).map((table) =>
        exists(
          selectFrom(table)
            .select('supersededAt')
            .whereRef('officialId', '=', 'official.id')
            .whereRef('supersededAt', '>=', 'roleGrant.revokedAt'),
        ),
      ),
    ),
  ),
)

/** Selects the mandates that were ended early, except those whose order was corrected or cancelled by a later order. */
export const listMandatesEndedEarly = cachedQuery((db: Reader, {day}: {day: string}) =>
  db
    .selectFrom('mandate')
    .innerJoin('account', 'account.id', 'mandate.accountId')
    .innerJoin('official', 'official.id', 'account.officialId')
    .leftJoin('personnelOrder as later', (join) =>
      join.onRef('later.correctsOrderId', '=', 'mandate.orderId').on('later.issued', '=', 1),
    )
    .selectAll('mandate')
    .select('official.id as officialId')
    .where('later.id', 'is', null)
    .where('account.closedAt', 'is', null)
    .where('mandate.endedOn', 'is not', null)
    .where((where) => where('mandate.toDay', 'is', null).or('mandate.toDay', '>=', day)),
)
