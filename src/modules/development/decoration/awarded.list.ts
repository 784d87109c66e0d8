// The royal decorations in the personnel files, with a row for each award.
import {canSome} from '#core'
import {decorationNames, personnelCoverage} from '#modules/personnel'
import {defineList, notApplicable} from '#services/lists'
import type {FileEntry} from '../file-entries.store.ts'
import {canListFileEntries, detailColumn, fileEntryExports, openFileEntries} from '../file-entries.ts'
import {awardedDecorationsPath, decorationsPath} from './decoration.ts'

const keywords = 'เครื่องราชฯ ชั้นตรา สายสะพาย เหรียญจักรพรรดิมาลา honours medals awards'

export const awardedDecorationList = defineList<FileEntry>({
  path: awardedDecorationsPath,
  title: 'decoration.awarded.title',
  allows: (ability) => canListFileEntries(ability, 'decorations'),
  isGrouped: true,
  exports: fileEntryExports,
  area: 'people',
  coverage: personnelCoverage,
  reports: [
    {title: 'decoration.reports.byClass', query: {countBy: 'decoration'}, keywords},
    {
      title: 'decoration.reports.byYear',
      query: {'in.grantedOn': 'last5Years', countBy: 'decoration,grantedOn:year'},
      keywords,
    },
  ],
  async open(request) {
    const {ability, t} = request
    const detail = (name: string) => detailColumn(name, t(`entry.field.decoration.${name}`))
    return {
      ...(await openFileEntries(request, 'decoration', [
        {...detail('decoration'), order: decorationNames, width: 'wide', isSelfExplanatory: true},
        {name: 'grantedOn', label: t('decoration.field.grantedOn'), kind: 'day', value: (row) => row.validFrom},
        {...detail('gazette'), sortOnly: true},
        {
          name: 'until',
          label: t('decoration.awarded.until'),
          kind: 'day',
          value: (row) => row.validTo ?? notApplicable,
          under: 'grantedOn',
          sortOnly: true,
        },
      ])),
      shown: ['name', 'agency', 'decoration', 'grantedOn', 'until', 'gazette'],
      notes: [t('decoration.awarded.note')],
      page: () => ({
        above: canSome(ability, 'read', 'DecorationProposal')
          ? [{label: t('decoration.title'), href: decorationsPath}]
          : [],
        empty: {why: t('decoration.awarded.none')},
      }),
    }
  },
})
