// The training in the personnel files, with a row for each time that an official attended.
import {translator} from '#core'
import {personnelCoverage} from '#modules/personnel'
import {defineList, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {trainingKinds} from './course/course.ts'
import type {FileEntry} from './file-entries.store.ts'
import {canListFileEntries, detailColumn, fileEntryExports, openFileEntries} from './file-entries.ts'
import {developmentRecordKeepingStartSource} from './records-begin.store.ts'
import {developmentPath, trainingPath} from './year/year.ts'

const keywords = 'ฝึกอบรม สัมมนา พัฒนาบุคลากร training seminar development'

export const trainingList = defineList<FileEntry>({
  path: trainingPath,
  title: 'development.training.title',
  allows: (ability) => canListFileEntries(ability, 'training'),
  isGrouped: true,
  exports: fileEntryExports,
  area: 'people',
  coverage: personnelCoverage,
  recordsBegin: createStartDateFinder(developmentRecordKeepingStartSource),
  reports: [
    {
      title: 'development.reports.byAgency',
      query: {'in.startsOn': 'last3FiscalYears', countBy: 'agency,startsOn'},
      keywords,
    },
    {
      title: 'development.reports.hours',
      query: {'in.startsOn': 'thisFiscalYear', countBy: 'agency', measure: 'sum:hours'},
      keywords,
    },
    {
      title: 'development.reports.byCourse',
      query: {'in.startsOn': 'last3FiscalYears', countBy: 'course,startsOn'},
      keywords,
    },
  ],
  async open(request) {
    const {t} = request
    const detail = (name: string) => detailColumn(name, t(`entry.field.training.${name}`))
    return {
      ...(await openFileEntries(request, 'training', [
        {...detail('course'), width: 'widest', isSelfExplanatory: true},
        {...detail('trainingKind'), ...translatedCodes(trainingKinds, 'entry.value.trainingKind', t)},
        {
          ...detail('organiser'),
          // The province's own courses are filed under this Thai word.
          valueLabel: (name) => (name === translator('th')('course.provider.own') ? t('course.provider.own') : name),
          under: 'course',
        },
        {name: 'startsOn', label: t('course.field.startsOn'), kind: 'day', value: (row) => row.validFrom},
        {name: 'endsOn', label: t('course.field.endsOn'), kind: 'day', value: (row) => row.validTo, sortOnly: true},
        {...detail('hours'), kind: 'number', sortOnly: true, summed: true, bands: [7, 19, 61]},
        {...detail('certificate'), sortOnly: true},
      ])),
      shown: ['name', 'agency', 'course', 'organiser', 'trainingKind', 'startsOn', 'hours'],
      notes: [t('development.training.note')],
      page: () => ({
        above: [{label: t('development.entry'), href: developmentPath}],
        empty: {why: t('development.training.none')},
      }),
    }
  },
})
