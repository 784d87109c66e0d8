export const complaints = {
  recruitment: {
    accused: 'Siriphon Silaphrai',
    title: 'Favouritism in the selection of a government employee',
    what: 'An applicant who knows the head of the group was allowed to submit documents after the closing date, and was ranked first.',
    evidence: 'Photograph of the register of applications',
    complainant: 'Ms Pawina Chaiman',
  },
  fishStock: {
    accused: 'Phanuphong Phiokhamphakdi',
    title: 'Demanding payment for young fish that are distributed free',
    what: 'Farmers were charged 200 baht each for young fish that the project must distribute free of charge.',
    witnesses: '6 members of the fish farmers’ group',
    complainant: 'Mr Bunthin Rimhuai',
    screening:
      'The complainant has come in and signed the record of the complaint. It clearly states the accused, the date and the amount, and there are witnesses who can be interviewed.',
  },
  embankment: {
    accused: 'Nopphadon Suksasan',
    investigator: 'Phakamat Saenmachat',
    title: 'Failure to supervise the construction of an embankment',
    what: 'The official signed the supervision report every day, but never visited the site in the month when the concrete was poured.',
    complainant: 'Mr Somkhuan Thasai',
    screening: 'The complaint states the project and the period, which can be checked against the supervision reports.',
    question: 'Whether the supervisor attended the site as reported',
  },
  factoryLicence: {
    accused: 'Supphachai Mueangkhochai',
    handedBy: 'Ms Kanchana Raprueang',
    title: 'Delay in issuing a factory licence',
    what: 'A complete application was submitted seven months ago and has had no answer, while later applicants have received their licences.',
    complainant: 'Mr Charoen Rongsithong',
    screening: 'The official holds a managerial position and is outside the Governor’s disciplinary authority.',
    referredTo: 'Permanent Secretary, Ministry of Industry',
    matter: 'Undue delay in considering an application for a factory licence',
    result: 'The province has referred the complaint to the competent disciplinary authority.',
  },
  vaccine: {
    accused: 'Nonglak Phuketkhot',
    title: 'Selling government vaccine',
    what: 'Farmers were charged 50 baht an animal for foot-and-mouth vaccination, although the vaccine belongs to the government.',
    complainant: 'Mr Khammi Liangkho',
    screening: 'The complaint states the date and the village, which can be checked against the vaccine stock records.',
    grounds:
      'The vaccine stock records are complete. The money was collected by a private provider, and the accused was on duty in another province that day.',
  },
  grievance: {
    aggrieved: 'Phattharawadi Klakhong',
    superior: 'Mukdahan Chief of Fisheries',
    title: 'Not being given the duties of the position',
    what: 'I was removed from aquaculture extension work without being given a reason, and have been given no other work. I ask to be assigned duties that match the position’s standard.',
  },
}
