// The retention period of each type of record and of temporary data.
import {can, canSome} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {defineList, type ListRequest, translatedCodes} from '#services/lists'
import {readSetting} from '#services/settings'
import {legalHolds, listOfficeRetentionPeriods} from './retention.store.ts'
import {
  buildRetentionPageParts,
  canReadRetention,
  disposalSubject,
  formatMinimumRetentionPeriod,
  legalMinimumRetention,
  newDisposalPath,
  retentionKinds,
  retentionPath,
  retentionPeriodPath,
  retentionPeriodSubject,
  temporaryDataRetentionSettingKeys,
} from './retention.ts'

const ways = ['list', 'night', 'never'] as const

/** `id` is the type of record. `days` only orders the periods, and is null for permanent records. */
type Period = {id: string; way: (typeof ways)[number]; days: number | null; text: string; basis: string}

async function listPeriods({deps: {db}, today, t}: ListRequest): Promise<Period[]> {
  const own = await listOfficeRetentionPeriods(db)
  const periods = retentionKinds.map(({kind: id, years: shipped}): Period => {
    if (shipped === null)
      return {id, way: 'never', days: null, text: t('retention.forEver'), basis: t('retention.basis.practice')}
    const set = own.find(({kind}) => kind === id)
    const years = set?.years ?? shipped
    const basis = set
      ? t('retention.basis.own', {reason: set.reason})
      : t(`rules.certainty.${legalMinimumRetention.certainty}`)
    return {id, way: 'list', days: years * 365, text: t('retention.years', {years}), basis}
  })
  for (const [id, key] of Object.entries(temporaryDataRetentionSettingKeys)) {
    const days = await readSetting(db, key, today)
    periods.push({id, way: 'night', days, text: t('retention.days', {days}), basis: t(`retention.basis.${id}`)})
  }
  return periods
}

export const retentionPeriodList = defineList<Period>({
  path: retentionPath,
  title: 'retention.many',
  allows: canReadRetention,
  isGrouped: false,
  exports: false,
  async open(request) {
    const {deps, ability, t} = request
    const unitId = await findRootUnitId(deps.db)
    const holds = legalHolds.all(deps.db, ability).where('scope', '=', 'kind').where('releasedOn', 'is', null)
    const kindsOnHold = new Set((await holds.execute()).map(({kind}) => kind))
    const wayCodes = translatedCodes(ways, 'retention.way', t)
    return {
      columns: [
        {
          name: 'name',
          label: t('retention.field.kind'),
          value: ({id}) => t(`retention.kind.${id}`),
          remarks: ({id}) => [t(`retention.note.${id}`)],
          sortOnly: true,
        },
        {
          name: 'period',
          label: t('retention.one'),
          kind: 'number',
          value: ({days}) => days ?? Number.MAX_SAFE_INTEGER,
          text: (row) => row.text,
          remarks: ({basis}) => [basis],
          sortOnly: true,
          width: 'wide',
        },
        {
          name: 'way',
          label: t('retention.then'),
          value: ({id, way}) => (kindsOnHold.has(id) ? 'held' : way),
          order: [...ways, 'held'],
          valueLabel: (code) => (code === 'held' ? t('hold.state.held') : wayCodes.valueLabel(code)),
          tone: ({id, way}) => (kindsOnHold.has(id) ? 'attention' : way === 'never' ? 'neutral' : 'info'),
          width: 'nowrap',
        },
      ],
      readAll: () => listPeriods(request),
      rowActions: ({id: kind, way}) =>
        way === 'list'
          ? [
              canSome(ability, 'edit', retentionPeriodSubject) && {
                label: t('retention.change'),
                href: retentionPeriodPath(kind),
              },
              can(ability, 'edit', disposalSubject, {kind, unitId}) && {
                label: t('retention.list'),
                href: newDisposalPath(kind),
              },
            ]
          : [],
      notes: [formatMinimumRetentionPeriod(t), t('retention.backups')],
      page: () => buildRetentionPageParts('retention', t),
    }
  },
})
