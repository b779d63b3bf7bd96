/* The bounds of a search. Select a configuration with -DNAME. */

#if defined(ONE_COORDINATOR)
#define COORDINATORS 1

#elif defined(THREE_COORDINATORS)
#define COORDINATORS 3

#endif

#define MAX_CLUSTERS 3
#define MEMBERS 2
