import type {Role} from '#core'

/**
 * The example people. `nationalId` names an official of the example workbook, whose name the account then bears;
 * without one the account is named `called`. `unit` is the abbreviation of an example unit.
 */
export type DemoPerson = {account: string; called: string; role: Role | null; unit: string | null; nationalId?: string}

const province = 'จ.มห'
const treasury = 'คลจ.มห'

/** All names of the example are invented. */
export const governorName = 'นายเกรียง เมืองมั่น'
export const deputyGovernorName = 'นายพิพัฒน์ ธำรงเขต'

export const demoPeople: DemoPerson[] = [
  {account: 'admin', called: 'ผู้ดูแลระบบ', role: 'administrator', unit: null},
  {account: 'governor', called: governorName, role: 'governor', unit: province},
  {account: 'deputy-governor', called: deputyGovernorName, role: 'deputy-governor', unit: province},
  {
    account: 'front-office',
    called: 'หน้าห้องผู้ว่าราชการจังหวัด',
    role: 'front-office',
    unit: province,
    nationalId: '9490511918381',
  },
  {
    account: 'head-of-office',
    called: 'หัวหน้าสำนักงานจังหวัด',
    role: 'head-of-office',
    unit: 'สนจ.มห',
    nationalId: '9490211126489',
  },
  {
    account: 'agency-clerk',
    called: 'เจ้าหน้าที่บุคลากร สำนักงานคลังจังหวัด',
    role: 'agency-hr-clerk',
    unit: treasury,
    nationalId: '9490410708470',
  },
  {
    account: 'chief-auditor',
    called: 'หัวหน้าหน่วยตรวจสอบภายใน',
    role: 'chief-auditor',
    unit: province,
    nationalId: '9490311205674',
  },
  {account: 'auditor', called: 'ผู้ตรวจสอบภายใน', role: 'auditor', unit: province, nationalId: '9490511364059'},
  {account: 'auditor-2', called: 'ผู้ตรวจสอบภายใน', role: 'auditor', unit: province, nationalId: '9490411284860'},
  {
    account: 'hr-head',
    called: 'หัวหน้ากลุ่มงานบริหารทรัพยากรบุคคล',
    role: 'hr-head',
    unit: province,
    nationalId: '9490312314337',
  },
  {account: 'hr-officer', called: 'นักทรัพยากรบุคคล', role: 'hr-officer', unit: province, nationalId: '9490211680818'},
  {
    account: 'secretary',
    called: 'เลขานุการ อ.ก.พ.จังหวัด และ ก.ธ.จ.',
    role: 'committee-secretary',
    unit: province,
    nationalId: '9490712631097',
  },
  // the secretary names this person a member of committees
  {account: 'member', called: 'นางมาลี ศรีมุกดา', role: null, unit: null},
  {account: 'unit-head', called: 'คลังจังหวัดมุกดาหาร', role: 'unit-head', unit: treasury, nationalId: '9490310629284'},
  {
    account: 'unit-contact',
    called: 'ผู้ประสานงานหน่วยรับตรวจ',
    role: 'auditee-contact',
    unit: treasury,
    nationalId: '9490510787665',
  },
  {account: 'centre-head', called: 'นายเอกพจน์ ธรรมพิทักษ์', role: 'centre-head', unit: province},
  {account: 'centre-officer', called: 'นางสาวพิมพ์ชนก ริมนที', role: 'centre-officer', unit: province},
  {account: 'district-contact', called: 'ปลัดอำเภอดอนตาล', role: 'centre-contact', unit: 'ปค.อ.ดอนตาล'},
  {
    account: 'control-secretary',
    called: 'นางรัชนีกร วิริยะมั่น',
    role: 'control-secretary',
    unit: province,
  },
  {account: 'privacy-officer', called: 'นายกฤษดา พิทักษ์สาร', role: 'privacy-officer', unit: province},
  {account: 'official', called: 'ข้าราชการ', role: null, unit: null, nationalId: '9490213343801'},
  // the chief auditor selects this person for an assessment
  {account: 'assessor', called: 'นายธีรพล วัฒนโกศล', role: null, unit: null},
]
