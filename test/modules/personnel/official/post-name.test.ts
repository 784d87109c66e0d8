import test from 'ava'
import {formatPositionName} from '#modules/personnel'

test('the level is appended directly to an occupational title, but after a space to the title of a head', (t) => {
  const named = (positionTitle: string, positionType: string | null, positionLevel: string | null) =>
    formatPositionName({positionTitle, positionType, positionLevel})
  t.is(named('เจ้าพนักงานธุรการ', 'ทั่วไป', 'ชำนาญงาน'), 'เจ้าพนักงานธุรการชำนาญงาน')
  t.is(named('นิติกรชำนาญการ', 'วิชาการ', 'ชำนาญการ'), 'นิติกรชำนาญการ')
  t.is(named('คลังจังหวัด', 'อำนวยการ', 'สูง'), 'คลังจังหวัด อำนวยการระดับสูง')
  t.is(named('หัวหน้ากลุ่มงาน', 'วิชาการ', 'ชำนาญการพิเศษ'), 'หัวหน้ากลุ่มงาน ชำนาญการพิเศษ')
  t.is(named('พนักงานขับรถยนต์', null, null), 'พนักงานขับรถยนต์')
})
