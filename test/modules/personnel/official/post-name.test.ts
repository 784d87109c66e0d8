import test from 'ava'
import {postName} from '#modules/personnel'

test('a line of work and its level are one word, an office held and its level two', (t) => {
  const named = (positionTitle: string, positionType: string | null, positionLevel: string | null) =>
    postName({positionTitle, positionType, positionLevel})
  t.is(named('เจ้าพนักงานธุรการ', 'ทั่วไป', 'ชำนาญงาน'), 'เจ้าพนักงานธุรการชำนาญงาน')
  t.is(named('นิติกรชำนาญการ', 'วิชาการ', 'ชำนาญการ'), 'นิติกรชำนาญการ')
  t.is(named('คลังจังหวัด', 'อำนวยการ', 'สูง'), 'คลังจังหวัด อำนวยการระดับสูง')
  t.is(named('หัวหน้ากลุ่มงาน', 'วิชาการ', 'ชำนาญการพิเศษ'), 'หัวหน้ากลุ่มงาน ชำนาญการพิเศษ')
  t.is(named('พนักงานขับรถยนต์', null, null), 'พนักงานขับรถยนต์')
})
