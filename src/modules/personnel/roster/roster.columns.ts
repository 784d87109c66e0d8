// The columns of the staff list.
import {type Ability, type Translate, translator} from '#core'
import {createObjectCache} from '#lib'
import {type ListColumn, shareOfRecords, translatedCodes} from '#services/lists'
import {type Lang, maskNationalId} from '#thai'
import {educationLevels} from '../entry/education.ts'
import {agencyColumn, ownUnitLabel, rankedLevelNames} from '../list-columns.ts'
import {leavingReasons} from '../movement/movement.ts'
import {civilServant, formatPositionLevel, personnelTypes} from '../official/official.ts'
import {atWorkStatus, officialStatuses} from '../official/official-status.ts'
import {sexes} from '../official/sex.ts'
import {positionTypes} from '../position/position-level.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {canReadRosterColumn, type FileColumnName, fileColumnNames} from './columns.ts'
import type {StaffRow} from './roster.read.ts'

type Column = ListColumn<StaffRow>

/** The level and the position type of staff other than civil servants. Programs and saved reports use this key. */
export const noLevel = 'none'

/** Says why an official is not at work, or nothing for one who is. */
export const describeAbsence = ({entersOn, status}: Pick<StaffRow, 'entersOn' | 'status'>, t: Translate): string =>
  entersOn ? t('personnel.official.list.entersOn', {day: entersOn}) : status === atWorkStatus ? '' : (status ?? '')

function buildPositionColumns(directory: UnitDirectory, t: Translate): Column[] {
  const named = (name: string) => ({name, label: t(`roster.field.${name}`)})
  const orNoLevel = (value: string | null, row: StaffRow) =>
    value ?? (row.personnelType === civilServant ? null : noLevel)
  const valueLabel = (value: string) => (value === noLevel ? t('roster.noLevel') : value)
  return [
    {
      name: 'name',
      label: t('personnel.official.name'),
      value: (row) => row.nameWithoutTitle ?? row.name,
      text: (row) => row.name,
      remarks: (row) =>
        row.status === atWorkStatus && !row.entersOn ? [] : [{text: describeAbsence(row, t), tone: 'attention'}],
      sortOnly: true,
    },
    {...named('positionTitle'), value: (row) => row.positionTitle, isSelfExplanatory: true},
    {
      ...named('level'),
      value: (row) => orNoLevel(row.positionLevel && formatPositionLevel(row.positionType, row.positionLevel), row),
      order: [noLevel, ...rankedLevelNames],
      valueLabel,
      width: 'nowrap',
    },
    {...named('type'), value: (row) => orNoLevel(row.positionType, row), order: positionTypes, valueLabel},
    {
      ...named('positionNumber'),
      // Padding sorts position 9 before position 10.
      value: (row) => row.positionNumber?.padStart(20, '0') ?? null,
      text: (row) => row.positionNumber ?? '',
      sortOnly: true,
    },
    {...agencyColumn<StaffRow>(directory, (row) => row.unitId, t), ...named('agency')},
    {
      ...named('unit'),
      value: (row) => row.unitId,
      valueLabel: (id) => directory.get(id)?.label ?? t('list.unrecorded'),
      groupLabel: ownUnitLabel(directory, t),
      isSelfExplanatory: true,
    },
    {
      ...named('kind'),
      value: (row) => row.personnelType,
      order: personnelTypes,
      width: 'nowrap',
      isSelfExplanatory: true,
    },
    {...named('status'), value: (row) => row.status, order: officialStatuses, width: 'nowrap'},
  ]
}

function buildFileColumns(names: readonly FileColumnName[], isExport: boolean, t: Translate): Column[] {
  const day = {kind: 'day'} as const
  const years = {kind: 'number', averagedOnly: true} as const
  const levels = translatedCodes(educationLevels, 'entry.value.educationLevel', t)
  const describeTraining = (percent: string) => t(percent === '100' ? 'roster.trained' : 'roster.notTrained')
  const options: Record<FileColumnName, Partial<Column>> = {
    sex: {order: sexes},
    birthDate: {...day, sortOnly: true},
    age: {...years, bands: [25, 30, 35, 40, 45, 50, 55, 60]},
    enteredOn: day,
    service: {...years, bands: [5, 10, 15, 20, 25, 30, 35]},
    positionSince: day,
    levelSince: day,
    yearsInPosition: {...years, bands: [1, 2, 4, 6, 10]},
    yearsInLevel: {...years, bands: [1, 2, 4, 6, 10]},
    // The first day of retirement is in the fiscal year after the one in which the official retires.
    retiresOn: {...day, sortOnly: true},
    lastDay: {...day, sortOnly: true},
    retirementYear: {order: [], valueLabel: (year) => t('date.fy', {year})},
    leftOn: {...day, notApplicableLabel: t('roster.hasNotLeft')},
    leavingReason: {
      ...translatedCodes(leavingReasons, 'movement.reason', t),
      unrecordedLabel: t('movement.noReason'),
      notApplicableLabel: t('roster.hasNotLeft'),
    },
    educationLevel: {
      order: [...educationLevels, 'other'],
      valueLabel: (level) => (level === 'other' ? t('roster.otherEducation') : levels.valueLabel(level)),
    },
    education: {},
    degrees: {sortOnly: true},
    lastTrainedOn: {...day, unrecordedLabel: t('roster.neverTrained')},
    trainedInYear: {
      ...shareOfRecords,
      sortOnly: false,
      format: (percent) => describeTraining(String(percent)),
      valueLabel: describeTraining,
    },
    phone: {sortOnly: true, width: 'nowrap'},
    email: {sortOnly: true},
    salary: {kind: 'money', bands: [15_000, 20_000, 30_000, 40_000, 50_000, 60_000]},
    nationalId: {
      // A page shows the whole number only when a user reveals it in the personnel file.
      value({values: {nationalId = null} = {}}) {
        return typeof nationalId === 'string' && !isExport ? maskNationalId(nationalId) : nationalId
      },
      sortOnly: true,
      width: 'nowrap',
    },
  }
  return names.map((name) => ({
    name,
    label: t(`roster.field.${name}`),
    value: ({values}) => values?.[name] ?? null,
    ...options[name],
  }))
}

const cachedNames = createObjectCache<Ability, FileColumnName[]>(1)
const cachedColumns = createObjectCache<UnitDirectory, readonly Column[]>(40)

/**
 * Lists the columns that the reader may read for at least one unit. Their values are hidden for officials of the other
 * units. Readers with the same columns share the list.
 */
export function listRosterColumns(
  ability: Ability,
  directory: UnitDirectory,
  {lang, isExport, withFiles}: {lang: Lang; isExport: boolean; withFiles: boolean},
) {
  const names = withFiles
    ? cachedNames(ability, '', () => fileColumnNames.filter((name) => canReadRosterColumn(ability, name)))
    : []
  return cachedColumns(directory, `${lang} ${isExport} ${names}`, () => [
    ...buildPositionColumns(directory, translator(lang)),
    ...buildFileColumns(names, isExport, translator(lang)),
  ])
}
