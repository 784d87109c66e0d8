import test from 'ava'
import {
  findDisciplinaryAuthority,
  findJointInquiryAuthority,
  findReportingAuthority,
} from '#modules/integrity/power/power.ts'

const accused = (rank: string, more: object = {}) => ({
  personnelType: 'ข้าราชการ',
  positionType: rank.split(' ')[0] ?? null,
  positionLevel: rank.split(' ')[1] ?? null,
  administration: 'provincial',
  ministry: 'กระทรวงการคลัง',
  department: 'กรมบัญชีกลาง',
  agencyId: null,
  ...more,
})
const clerk = (more: object = {}) => accused('วิชาการ ชำนาญการ', more)
const told = (who: Parameters<typeof findDisciplinaryAuthority>[0]) =>
  Object.values(findDisciplinaryAuthority(who)).filter(Boolean).join(' ')

test('each of the thirteen position levels maps to its disciplinary authority and sub-commission', (t) => {
  const levels = {
    'governor (11) province':
      'วิชาการ ปฏิบัติการ,วิชาการ ชำนาญการ,วิชาการ ชำนาญการพิเศษ,ทั่วไป ปฏิบัติงาน,ทั่วไป ชำนาญงาน,ทั่วไป อาวุโส',
    'director-general (9) department': 'ทั่วไป ทักษะพิเศษ',
    'permanent-secretary (8) ministry': 'วิชาการ เชี่ยวชาญ',
    'minister (7) ministry': 'วิชาการ ทรงคุณวุฒิ',
    'director-general (6) department': 'อำนวยการ ต้น',
    'permanent-secretary (5) ministry': 'อำนวยการ สูง',
    'permanent-secretary (3) ministry': 'บริหาร ต้น',
    'permanent-secretary (2) ministry': 'บริหาร สูง',
  }
  for (const [power, ranks] of Object.entries(levels))
    for (const rank of ranks.split(',')) t.is(told(accused(rank)), power, rank)
})

test('the governor is not the disciplinary authority for central government posts, other provinces’ officials or staff who are not civil servants', (t) => {
  t.is(told(clerk({administration: 'central'})), 'director-general (10) department')
  t.is(told(accused('วิชาการ ชำนาญการพิเศษ', {administration: 'central'})), 'director-general (9) department')
  t.is(told(clerk({administration: 'elsewhere'})), 'other-governor (11) province')
  for (const personnelType of ['ลูกจ้างประจำ', 'พนักงานราชการ']) t.is(told(clerk({personnelType})), 'outside-act')
})

test('missing data about the accused’s position is reported only if it is needed to determine the disciplinary authority', (t) => {
  for (const name of ['personnelType', 'positionLevel', 'administration']) t.is(told(clerk({[name]: null})), name)
  t.is(findDisciplinaryAuthority(accused('อำนวยการ สูง', {administration: null})).holder, 'permanent-secretary')
})

test('the authority that appoints a joint inquiry into several accused is chosen according to section 94 of the Civil Service Act', (t) => {
  const interior = {ministry: 'กระทรวงมหาดไทย', department: 'กรมการปกครอง'}
  const beside = (other: ReturnType<typeof accused>) => {
    const {across, appointer} = findJointInquiryAuthority({accused: [clerk(), other]})
    return `${across} ${appointer}`
  }
  t.is(beside(clerk({personnelType: 'ลูกจ้างประจำ'})), 'one governor')
  t.is(beside(clerk()), 'department governor')
  t.is(beside(accused('อำนวยการ ต้น')), 'department regulation')
  t.is(beside(clerk({department: 'กรมธนารักษ์'})), 'departments permanent-secretary')
  t.is(beside(clerk(interior)), 'ministries governor')
  t.is(beside(accused('อำนวยการ ต้น', interior)), 'ministries together')
  t.is(beside(accused('บริหาร สูง', interior)), 'ministries prime-minister')
  t.is(beside(clerk({department: null})), 'null null')
  const colleague = clerk({department: null, agencyId: 'treasury'})
  t.is(findJointInquiryAuthority({accused: [colleague, colleague]}).appointer, 'governor')
})

test('a decision is reported to the Civil Service Commission if it involves several ministries or follows a ministry’s resolution', (t) => {
  t.is(findReportingAuthority({accused: [clerk({ministry: null})]}, 'province'), 'ministry-subcommittee')
  t.is(findReportingAuthority({accused: [clerk()]}, 'ministry'), 'ocsc')
  t.is(findReportingAuthority({accused: [clerk(), clerk({ministry: 'กระทรวงมหาดไทย'})]}), 'ocsc')
  t.is(findReportingAuthority({accused: [clerk(), clerk({ministry: null})]}), null)
})
