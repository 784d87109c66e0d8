// The list of personal data breaches, the newest first.

import {canSome} from '#core'
import {
  defineList,
  instantValues,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {bangkokDay} from '#thai'
import {privacyCrumb} from '../privacy.ts'
import {privacyRecordsStartDateSource} from '../records-begin.store.ts'
import {breachProgressTones, getBreachProgress} from './breach.page.ts'
import {breaches} from './breach.store.ts'
import {type BreachTable, breachesPath, breachPath, breachSubject} from './breach.ts'

function buildColumns({deps, lang, t}: ListRequest): ListColumn<BreachTable>[] {
  const named = (name: string) => ({name, label: t(`dataBreach.field.${name}`)})
  const steps = Object.keys(breachProgressTones)
  return [
    {...named('title'), value: (row) => row.title, sortOnly: true},
    {...named('knownAt'), ...instantValues((row: BreachTable) => row.knownAt, lang)},
    {...named('risk'), value: (row) => row.risk, ...translatedCodes(['high', 'some', 'none'], 'dataBreach.risk', t)},
    {
      name: 'state',
      label: t('privacy.state'),
      value: (row) => getBreachProgress(row, deps),
      order: steps,
      valueLabel: (key) => (steps.includes(key) ? t(key) : key),
      tone: (row) => breachProgressTones[getBreachProgress(row, deps)],
    },
    {...named('persons'), kind: 'number', value: (row) => row.persons, sortOnly: true},
    {
      ...named('notifiedOn'),
      kind: 'day',
      value: (row) => (row.notifiedAt ? bangkokDay(row.notifiedAt) : notApplicable),
    },
  ]
}

export const breachList = defineList<BreachTable>({
  path: breachesPath,
  title: 'dataBreach.many',
  allows: (ability) => canSome(ability, 'know', breachSubject),
  isGrouped: true,
  exports: false,
  area: 'governance',
  recordsBegin: createStartDateFinder(privacyRecordsStartDateSource),
  open(request) {
    const {deps, ability, t} = request
    return {
      columns: buildColumns(request),
      shown: ['title', 'knownAt', 'risk', 'state'],
      readAll: () => breaches.all(deps.db, ability).orderBy('knownAt', 'desc').execute(),
      href: ({id}) => breachPath(id),
      page: () => ({
        above: [privacyCrumb(t)],
        lead: t('dataBreach.lead'),
        add: canSome(ability, 'edit', breachSubject) && {
          label: t('dataBreach.step.new.title'),
          href: `${breachesPath}/new`,
        },
        empty: {why: t('dataBreach.none')},
      }),
    }
  },
})
