export const committees = {
  mandates: {
    civilServiceAct: 'Civil Service Act B.E. 2551 (2008)',
    administrationAct: 'State Administration Act B.E. 2534 (1991)',
    provincialOrder: 'Order of Mukdahan Province',
  },
  assignedDeputy: 'Deputy Governor, as assigned',
  leavingReason: 'Transferred to a post in another province',
  subCommission: {
    retiredOfficial: {
      name: 'Mrs Mali Simukda',
      post: 'Retired civil servant',
    },
    lawyer: {
      name: 'Mr Thammarong Phandi',
      post: 'Lawyer',
    },
    lecturer: {
      name: 'Assistant Professor Wanna Kaeokhong',
      post: 'University lecturer',
    },
  },
  governance: {
    chair: 'Mr Pakon Truatkan',
    districtRepresentative: (district: string) => `Representative of ${district} District`,
    districts: {
      mueang: 'Mueang Mukdahan',
      nikhomKhamSoi: 'Nikhom Kham Soi',
      donTan: 'Don Tan',
      dongLuang: 'Dong Luang',
      khamchaI: 'Khamcha-i',
      wanYai: 'Wan Yai',
      nongSung: 'Nong Sung',
    },
    citizens: {
      nikhomKhamSoi: 'Mr Bunmi Thongkham',
      donTan: 'Mrs Saichai Rimkhong',
      dongLuang: 'Mr Khamphan Phupha',
      khamchaI: 'Mrs Thongbai Nakham',
      wanYai: 'Mr Suwan Hatsai',
      nongSung: 'Mrs Aruni Phatho',
    },
    provincialCouncil: {
      name: 'Mr Somphong Saphadi',
      post: 'Councillor, Provincial Administrative Organisation',
    },
    townCouncil: {
      name: 'Mrs Chanthra Thetsaban',
      post: 'Councillor, Mukdahan Town Municipality',
    },
    subdistrictCouncil: {
      name: 'Mr Wira Banna',
      post: 'Councillor, Subdistrict Administrative Organisation',
    },
    commerce: {
      name: 'Mr Phanit Khakhai',
      post: 'Representative of the Provincial Chamber of Commerce',
    },
    industry: {
      name: 'Mrs Utsa Phalitphon',
      post: 'Representative of the Provincial Federation of Industries',
    },
    tourism: {
      name: 'Mr Thongthiao Rimnam',
      post: 'Representative of the Tourism Business Association',
    },
  },
  ethics: {
    chair: {
      name: 'Mr Sutcharit Tangman',
      post: 'Former Deputy Governor',
    },
    provincialExecutive: {
      name: 'Mr Bunloet Rimkhong',
      post: 'Chief Executive, Provincial Administrative Organisation',
    },
    mayor: {
      name: 'Mrs Phonthip Mueangmuk',
      post: 'Mayor',
    },
    subdistrictExecutive: {
      name: 'Mr Khampha Dongbang',
      post: 'Chief Executive, Subdistrict Administrative Organisation',
    },
    provincialClerk: {
      name: 'Ms Chiraphon Phupha',
      post: 'Chief Administrator, Provincial Administrative Organisation',
    },
    municipalClerk: {
      name: 'Mr Kasem Hokaeo',
      post: 'Municipal Clerk',
    },
    subdistrictClerk: {
      name: 'Mr Uthai Nakham',
      post: 'Chief Administrator, Subdistrict Administrative Organisation',
    },
    expert: {
      name: 'Mrs Thiangtham Chaisue',
      post: 'External expert',
    },
    secretary: {
      name: 'Mr Wichian Thongthung',
      post: 'Provincial Chief of Local Administration',
    },
  },
}
