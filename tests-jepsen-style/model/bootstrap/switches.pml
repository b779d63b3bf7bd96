/* The rules that can be omitted, one at a time, with -DOMIT=NAME. Each is stated where FOLLOWS names it. */

mtype:Switch = {
  Nothing,
  BootstrapNeedsOrder, OrderIsOnTheDisk, ClusterEndsOrder
}

#ifndef OMIT
#define OMIT Nothing
#endif

#define FOLLOWS(rule) (OMIT != rule)
