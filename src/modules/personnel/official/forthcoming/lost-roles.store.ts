import {cachedQuery, type Reader} from '#core'

/** Roles revoked since an instant and not given again, of officials whose posting or status was replaced afterwards. */
export const revokedBeforeCorrection = cachedQuery((db: Reader, {since, day}: {since: string; day: string}) =>
  db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .innerJoin('official', 'official.id', 'account.officialId')
    .selectAll('roleGrant')
    .select(['account.name', 'official.id as officialId', 'official.status'])
    .where('account.closedAt', 'is', null)
    .where('roleGrant.revokedAt', '>=', since)
    .where((where) => where.or([where('roleGrant.toDay', 'is', null), where('roleGrant.toDay', '>=', day)]))
    .where(({or, exists, selectFrom}) =>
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
    )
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
    .orderBy('roleGrant.id'),
)
