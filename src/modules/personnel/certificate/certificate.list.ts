// The certificates that HR has to issue, and those already answered.

import {canSome} from '#core'
import {defineList, instantValues, notApplicable, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {buildTranslatedOptions, withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {agencyColumn, nameColumn} from '../list-columns.ts'
import {personnelRecordsStartDateSource} from '../records-begin.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {certificateItem} from './certificate.page.ts'
import {formatCertificateNumber} from './certificate.paper.ts'
import {type CertificateRow, listCertificatesByState} from './certificate.store.ts'
import {certificatesPath} from './certificate.ts'

const states = ['waiting', 'issued', 'refused', 'revoked'] as const

export const certificateList = defineList<CertificateRow>({
  path: certificatesPath,
  title: 'certificate.many',
  allows: (ability) => canSome(ability, 'issue', 'Certificate'),
  isGrouped: true,
  exports: false,
  area: 'people',
  coverage: {wholeFor: ['hr-head', 'hr-officer'], note: 'list.covers.readable'},
  liftedDefaults: {state: ['issuedOn']},
  recordsBegin: createStartDateFinder(personnelRecordsStartDateSource),
  async open({deps: {db}, ability, query, lang, t}) {
    const {state = 'waiting'} = readFilters(query, {state: choiceFilter([...states, 'all'])})
    const read = (before: string | null, most: number) =>
      listCertificatesByState(db, ability, {state: state === 'all' ? null : state, before, most})
    const itemOf = (row: CertificateRow) => certificateItem(row, ability, t)
    return {
      columns: [
        {...nameColumn<CertificateRow>(t), width: 'wide'},
        {
          name: 'number',
          label: t('certificate.number'),
          value: ({number, numberYear}) =>
            number === null ? notApplicable : `${numberYear} ${String(number).padStart(9, '0')}`,
          text: (row) => formatCertificateNumber(row) ?? '',
          sortOnly: true,
          width: 'nowrap',
        },
        {
          name: 'purpose',
          label: t('certificate.purpose'),
          value: (row) => row.purpose,
          remarks: (row) => [row.reason],
          sortOnly: true,
        },
        {
          name: 'salary',
          label: t('certificate.salary'),
          value: (row) => (row.withSalary === 1 ? 'withSalary' : 'withoutSalary'),
          ...translatedCodes(['withSalary', 'withoutSalary'], 'certificate', t),
        },
        {
          name: 'askedAt',
          label: t('certificate.askedAt'),
          ...instantValues((row: CertificateRow) => row.askedAt, lang),
        },
        {
          name: 'state',
          label: t('certificate.list.state'),
          value: (row) => row.state,
          ...translatedCodes(states, 'certificate.state', t),
          tone: (row) => itemOf(row).state.tone,
        },
        {
          name: 'issuedOn',
          label: t('certificate.list.issuedOn'),
          kind: 'day',
          value: (row) => row.issuedOn ?? notApplicable,
        },
        agencyColumn<CertificateRow>(await unitDirectory(db), (row) => row.unitId, t),
      ],
      shown: ['name', 'number', 'purpose', 'salary', 'askedAt', 'state'],
      async readPage({before}, limit) {
        const rows = await read(before ?? null, limit + 1)
        const last = rows.length > limit && rows[limit - 1]
        return {rows: rows.slice(0, limit), next: last ? {before: last.id} : null}
      },
      readAll: () => read(null, Number.MAX_SAFE_INTEGER),
      href: (row) => itemOf(row).href,
      rowActions(row) {
        const {withdrawal} = itemOf(row)
        return [withdrawal && {label: t('certificate.form.withdrawal.title'), href: withdrawal}]
      },
      filters: () => [
        {
          name: 'state',
          label: 'certificate.list.state',
          options: [
            ...buildTranslatedOptions(states.slice(1), 'certificate.state', t),
            {value: 'all', label: t('list.all')},
          ],
          blank: 'certificate.state.waiting',
        },
      ],
      uncounted: {
        column: 'state',
        label: t('certificate.list.uncounted'),
        test: (row) => row.state === 'refused' || row.state === 'revoked',
      },
      page: () => ({
        lead: t('certificate.lead'),
        tabs: states.map((each) => ({
          label: t(`certificate.state.${each}`),
          href: withQuery(certificatesPath, {state: each === 'waiting' ? null : each}),
          current: each === state,
        })),
        empty: {why: t('certificate.none.waiting')},
      }),
    }
  },
})
