import test from 'ava'
import {levelsByPositionType, positionTypes} from '#modules/personnel'
import {
  inferPositionTypeFromLevel,
  levelRank,
  positionLevels,
  salaryCeiling,
} from '#modules/personnel/position/position-level.ts'

test('there are thirteen position levels across four position types', (t) => {
  t.is(positionTypes.flatMap((type) => levelsByPositionType[type]).length, 13)
  t.is(positionLevels.length, 11)
})

test('`levelRank` ranks a senior level above a junior level, and returns -1 for a level of another position type', (t) => {
  t.true(levelRank('วิชาการ', 'เชี่ยวชาญ') > levelRank('วิชาการ', 'ชำนาญการพิเศษ'))
  t.is(levelRank('ทั่วไป', 'ชำนาญการ'), -1)
})

test('the levels ต้น (primary) and สูง (higher) belong to two position types, and every other level to one', (t) => {
  t.deepEqual(
    positionLevels.filter((level) => inferPositionTypeFromLevel(level) === null),
    ['ต้น', 'สูง'],
  )
})

test('every level has a salary ceiling from 1 December 2557, and none before', (t) => {
  for (const type of positionTypes) {
    for (const level of levelsByPositionType[type]) {
      t.is(typeof salaryCeiling(type, level, '2014-12-01'), 'number')
      t.is(salaryCeiling(type, level, '2014-11-30'), null)
    }
  }
})

test('the extended salary ceilings apply from 18 October 2559', (t) => {
  t.is(salaryCeiling('วิชาการ', 'ชำนาญการ', '2016-10-17'), 4_360_000)
  t.is(salaryCeiling('วิชาการ', 'ชำนาญการ', '2016-10-18'), 5_839_000)
  t.deepEqual(
    positionTypes.map((type) =>
      levelsByPositionType[type].map((level) => Number(salaryCeiling(type, level, '2027-01-15')) / 100),
    ),
    [
      [76_800, 76_800],
      [70_360, 74_320],
      [43_600, 58_390, 69_040, 74_320, 76_800],
      [38_750, 54_820, 69_040, 74_320],
    ],
  )
})
