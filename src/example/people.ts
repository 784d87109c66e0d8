import type {Role} from '#core'
import {peopleText as text} from './texts/index.ts'

/**
 * A user of the demo. If `nationalId` is set, the account takes the name of that official in the demo's personnel
 * workbook. Otherwise its display name is `called`. `unit` is the abbreviation of a demo unit.
 */
export type DemoPerson = {account: string; called: string; role: Role | null; unit: string | null; nationalId?: string}

const province = 'จ.มห'
const treasury = 'คลจ.มห'

/** All names of the example are invented. */
export const governorName = text.governor
export const deputyGovernorName = text.deputyGovernor

export const demoPeople: DemoPerson[] = [
  {account: 'admin', called: text.admin, role: 'administrator', unit: null},
  {account: 'governor', called: governorName, role: 'governor', unit: province},
  {account: 'deputy-governor', called: deputyGovernorName, role: 'deputy-governor', unit: province},
  {
    account: 'front-office',
    called: text.frontOffice,
    role: 'front-office',
    unit: province,
    nationalId: '9490511918381',
  },
  {
    account: 'head-of-office',
    called: text.headOfOffice,
    role: 'head-of-office',
    unit: 'สนจ.มห',
    nationalId: '9490211126489',
  },
  {
    account: 'agency-clerk',
    called: text.agencyClerk,
    role: 'agency-hr-clerk',
    unit: treasury,
    nationalId: '9490410708470',
  },
  {
    account: 'chief-auditor',
    called: text.chiefAuditor,
    role: 'chief-auditor',
    unit: province,
    nationalId: '9490311205674',
  },
  {account: 'auditor', called: text.auditor, role: 'auditor', unit: province, nationalId: '9490511364059'},
  {account: 'auditor-2', called: text.auditor, role: 'auditor', unit: province, nationalId: '9490411284860'},
  {
    account: 'hr-head',
    called: text.hrHead,
    role: 'hr-head',
    unit: province,
    nationalId: '9490312314337',
  },
  {account: 'hr-officer', called: text.hrOfficer, role: 'hr-officer', unit: province, nationalId: '9490211680818'},
  {
    account: 'secretary',
    called: text.secretary,
    role: 'committee-secretary',
    unit: province,
    nationalId: '9490712631097',
  },
  // the secretary names this person a member of committees
  {account: 'member', called: text.member, role: null, unit: null},
  {account: 'unit-head', called: text.unitHead, role: 'unit-head', unit: treasury, nationalId: '9490310629284'},
  {
    account: 'unit-contact',
    called: text.unitContact,
    role: 'auditee-contact',
    unit: treasury,
    nationalId: '9490510787665',
  },
  {account: 'centre-head', called: text.centreHead, role: 'centre-head', unit: province},
  {account: 'centre-officer', called: text.centreOfficer, role: 'centre-officer', unit: province},
  {account: 'district-contact', called: text.districtContact, role: 'centre-contact', unit: 'ปค.อ.ดอนตาล'},
  {
    account: 'control-secretary',
    called: text.controlSecretary,
    role: 'control-secretary',
    unit: province,
  },
  {account: 'privacy-officer', called: text.privacyOfficer, role: 'privacy-officer', unit: province},
  {account: 'official', called: text.official, role: null, unit: null, nationalId: '9490213343801'},
  // This account needs no role, because the chief auditor selects it as the assessor of a quality assessment.
  {account: 'assessor', called: text.assessor, role: null, unit: null},
]
